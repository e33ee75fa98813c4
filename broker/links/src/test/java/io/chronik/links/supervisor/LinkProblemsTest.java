package io.chronik.links.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.links.supervisor.LinkProblems.Job;
import io.chronik.metadata.link.LinkSync.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkProblemsTest {
    @Test
    void aNewControllerKeepsWhatALostSourceCannotTellAgain() {
        Problem lost = Problem.ofLink("The source is unreachable.");
        Problem revocation = Problem.ofLink("The revocation of ops was not copied.");
        LinkProblems problems = new LinkProblems();

        problems.inherit(List.of(lost, revocation));
        problems.set(Job.SOURCE, List.of(lost));

        assertThat(problems.all()).containsExactly(lost, revocation);
    }
}
