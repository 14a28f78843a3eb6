#pragma once

// What the page Runs says about two runs.

#include "app/student.h"
#include "gui/workspace/runs/branching.h"
#include "gui/workspace/runs/runs_page.h"

#include <QLabel>
#include <QTableWidget>

namespace halab::test {

inline QString runsSentence(Student& student) { return student.find<QLabel>(QStringLiteral("runsDiffer"))->text(); }

/// All runs of the tests begin in the same way, and a run that is still being restored is not compared.
inline bool saysSomethingFalse(Student& student)
{
    auto* branching = student.window().labPage()->branching();
    const auto& runs = branching->runs();
    const bool isEarly =
        runs.currentIs() != app::Runs::Current::Here && branching->page()->differences()->rowCount() > 0;
    return runs.count() > 1 && (isEarly || runsSentence(student).contains(QStringLiteral("until 00:00.0")));
}

} // namespace halab::test
