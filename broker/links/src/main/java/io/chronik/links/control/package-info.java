/// What the requests about links and their supervisors share: the changes that any node can ask the controller for
/// ([LinkChanges]), and the pure decision whether a promotion would lose anything ([PromotionCheck]).
@NullMarked
package io.chronik.links.control;

import org.jspecify.annotations.NullMarked;
