#pragma once

// Test helpers that read the comparison shown on the Runs page.

#include "app/student.h"
#include "gui/workspace/runs/branch_controller.h"
#include "gui/workspace/runs/runs_page.h"

#include <QLabel>
#include <QTableWidget>

namespace halab::test {

inline QString runComparisonText(Student& student)
{
    return student.find<QLabel>(QStringLiteral("runsDiffer"))->text();
}

/// Returns true if the Runs page shows a comparison that cannot be right. Differences must not be listed while a run is
/// still being restored. The runs must not diverge at 00:00.0, because all runs in the tests start identically.
inline bool showsInvalidRunComparison(Student& student)
{
    auto* branching = student.window().labPage()->branching();
    const auto& runs = branching->runs();
    const bool isEarly =
        runs.restoreState() != app::Runs::RestoreState::Ready && branching->page()->differenceTable()->rowCount() > 0;
    return runs.count() > 1 && (isEarly || runComparisonText(student).contains(QStringLiteral("until 00:00.0")));
}

} // namespace halab::test
