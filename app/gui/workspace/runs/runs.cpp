#include "gui/workspace/runs/runs.h"

#include <utility>

namespace halab::app {

namespace {

constexpr int runNameLengthMax = 60;

} // namespace

void Runs::reset()
{
    m_runs.assign(1, LabRunBranch{.name = tr("First run")});
    m_current = 0;
    m_createdCount = 1;
    m_start = zeroTime;
    m_restoreState = RestoreState::Ready;
    Q_EMIT changed();
}

void Runs::saveCurrent(const lab::journal::Journal& journal, const lab::journal::JournalPosition& position)
{
    auto& run = m_runs[std::size_t(m_current)];
    run.journal = journal;
    run.position = position;
    run.end = m_start + position.at;
}

void Runs::branch(Duration branchOffset)
{
    ++m_createdCount;
    m_runs.push_back({.name = tr("Run %1").arg(m_createdCount),
        .parent = m_current,
        .branchOffset = branchOffset,
        .isPlayback = at(m_current).isPlayback,
        .end = m_start + branchOffset});
    m_current = count() - 1;
    m_restoreState = RestoreState::Restoring;
    Q_EMIT changed();
}

void Runs::markAsPlayback(const QString& name, const WhatIfStep& step)
{
    m_runs[std::size_t(m_current)].isPlayback = true;
    m_runs[std::size_t(m_current)].whatIfStep = step;
    rename(m_current, name);
}

void Runs::switchTo(int index)
{
    m_current = index;
    m_runs[std::size_t(index)].marks.clear();
    m_restoreState = RestoreState::Restoring;
    Q_EMIT changed();
}

void Runs::setRestoreState(RestoreState state)
{
    if (std::exchange(m_restoreState, state) != state)
        Q_EMIT changed();
}

void Runs::rename(int index, const QString& name)
{
    if (index < 0 || index >= count())
        return;
    const auto newName = name.simplified().left(runNameLengthMax);
    if (!newName.isEmpty())
        m_runs[std::size_t(index)].name = newName;
    Q_EMIT changed();
}

void Runs::remove(int index)
{
    if (index == m_current || index < 0 || index >= count())
        return;
    const auto parent = m_runs[std::size_t(index)].parent;
    m_runs.erase(m_runs.begin() + index);
    for (auto& run : m_runs) {
        if (run.parent == index)
            run.parent = parent;
        if (run.parent > index)
            --run.parent;
    }
    if (m_current > index)
        --m_current;
    Q_EMIT changed();
}

void Runs::addEvents(const lab::EventBatch& events)
{
    auto& marks = m_runs[std::size_t(m_current)].marks;
    const auto previousCount = marks.size();
    for (const auto& event : *events) {
        if (marks.size() >= marksMax)
            break;
        if (auto mark = runMarkOf(event))
            marks.push_back(std::move(*mark));
    }
    if (marks.size() != previousCount)
        Q_EMIT currentRunAdvanced();
}

void Runs::setTimeRange(Time start, Time end)
{
    m_start = start;
    if (std::exchange(m_runs[std::size_t(m_current)].end, end) != end)
        Q_EMIT currentRunAdvanced();
}

int Runs::counterpartOf(int index) const
{
    if (index != m_current)
        return m_current;
    const auto parent = at(index).parent;
    return parent >= 0 ? parent : count() > 1 ? (index == 0 ? 1 : 0) : -1;
}

/// Returns true if run `index` is `ancestor` or branches from it, directly or indirectly.
bool Runs::descendsFrom(int index, int ancestor) const
{
    while (index >= 0 && index != ancestor)
        index = at(index).parent;
    return index >= 0;
}

const LabRunBranch* Runs::whatIfBetween(int first, int second) const
{
    const LabRunBranch* out = nullptr;
    for (const auto& [index, otherIndex] : {std::pair{first, second}, std::pair{second, first}}) {
        const auto& run = at(index);
        const bool isDivergingWhatIf = !run.whatIfStep.id.isEmpty() && !descendsFrom(otherIndex, index);
        if (isDivergingWhatIf && (!out || run.branchOffset < out->branchOffset))
            out = &run;
    }
    return out;
}

Time Runs::comparisonEnd(int index, const LabRunBranch* whatIf) const
{
    const auto& run = at(index);
    if (!whatIf)
        return run.end;
    const auto& baseline = whatIf->parent < 0 ? *whatIf : at(whatIf->parent);
    return variantEndTime({run.marks, run.end}, {baseline.marks, baseline.end}, whatIf->whatIfStep.id);
}

} // namespace halab::app
