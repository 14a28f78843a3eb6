// Completes a half-built pair with the repairs that `halab check` offers.

#include "convert/selection.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "lint/tried_repairs.h"
#include "pairing/review.h"
#include "pairing/steps.h"

namespace halab::pairing {

void repairConnections(PairDraft& draft)
{
    constexpr int roundsMax = 5; // one repair may uncover the next finding
    for (int round = 0; round < roundsMax; ++round) {
        auto findings = lint::checkDeployment(draft.input());
        for (lint::CheckFinding& finding : findings) // fitPeerTimeout() changes less than the rule's own repair
            if (!isDisconnection(finding) || finding.rule == lint::peerWaitExceedsGroupInterval.id)
                finding.repair.reset();
        findings = lint::keepTriedRepairs(draft.input(), std::move(findings));
        convert::keepFindingsOfSelection(draft.input(), findings);
        std::erase_if(findings, [](const lint::CheckFinding& finding) { return !finding.repair; });
        if (findings.empty())
            return;
        std::vector<edit::TextEdit> edits;
        for (const lint::CheckFinding& finding : findings)
            if (finding.rule == findings.front().rule)
                edits.push_back(*finding.repair);
        const auto texts = edit::withEdits(draft.input().files, edits);
        if (!texts)
            return;
        for (const edit::TextEdit& repair : edits)
            draft.write(repair.location.file, texts->at(repair.location.file), findings.front().fix);
        draft.reread();
    }
}

} // namespace halab::pairing
