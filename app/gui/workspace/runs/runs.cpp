#include "gui/workspace/runs/runs.h"

#include <utility>

namespace halab::app {

namespace {

constexpr int runNameMax = 60;

} // namespace

void Runs::begin()
{
    m_runs.assign(1, Run{.name = tr("First run")});
    m_current = 0;
    m_made = 1;
    m_start = zeroTime;
    m_currentIs = Current::Here;
    Q_EMIT changed();
}

void Runs::leave(const lab::journal::Journal& journal, const lab::journal::Place& place)
{
    auto& run = m_runs[std::size_t(m_current)];
    run.journal = journal;
    run.place = place;
    run.end = m_start + place.at;
}

void Runs::branch(Duration from)
{
    ++m_made;
    m_runs.push_back({.name = tr("Run %1").arg(m_made),
        .parent = m_current,
        .from = from,
        .isTried = at(m_current).isTried,
        .end = m_start + from});
    m_current = count() - 1;
    m_currentIs = Current::ComesBack;
    Q_EMIT changed();
}

void Runs::markTried(const QString& name, const TriedStep& step)
{
    m_runs[std::size_t(m_current)].isTried = true;
    m_runs[std::size_t(m_current)].step = step;
    rename(m_current, name);
}

void Runs::goTo(int index)
{
    m_current = index;
    m_runs[std::size_t(index)].marks.clear();
    m_currentIs = Current::ComesBack;
    Q_EMIT changed();
}

void Runs::noteCurrent(Current is)
{
    if (std::exchange(m_currentIs, is) != is)
        Q_EMIT changed();
}

void Runs::rename(int index, const QString& name)
{
    if (index < 0 || index >= count())
        return;
    const auto wanted = name.simplified().left(runNameMax);
    if (!wanted.isEmpty())
        m_runs[std::size_t(index)].name = wanted;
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

void Runs::add(const lab::EventBatch& events)
{
    auto& marks = m_runs[std::size_t(m_current)].marks;
    const auto before = marks.size();
    for (const auto& event : *events) {
        if (marks.size() >= marksMax)
            break;
        if (auto mark = runMarkOf(event))
            marks.push_back(std::move(*mark));
    }
    if (marks.size() != before)
        Q_EMIT grown();
}

void Runs::setEnd(Time start, Time end)
{
    m_start = start;
    if (std::exchange(m_runs[std::size_t(m_current)].end, end) != end)
        Q_EMIT grown();
}

int Runs::counterpartOf(int index) const
{
    if (index != m_current)
        return m_current;
    const auto parent = at(index).parent;
    return parent >= 0 ? parent : count() > 1 ? (index == 0 ? 1 : 0) : -1;
}

/// Returns true if run `index` is `ancestor` or branches from it, directly or indirectly.
bool Runs::comesFrom(int index, int other) const
{
    while (index >= 0 && index != other)
        index = at(index).parent;
    return index >= 0;
}

const Run* Runs::trialBetween(int one, int other) const
{
    const Run* out = nullptr;
    for (const auto& [index, beside] : {std::pair{one, other}, std::pair{other, one}}) {
        const auto& run = at(index);
        const bool isTrial = !run.step.id.isEmpty() && !comesFrom(beside, index);
        if (isTrial && (!out || run.from < out->from))
            out = &run;
    }
    return out;
}

Time Runs::countedUntil(int index, const Run* trial) const
{
    const auto& run = at(index);
    if (!trial)
        return run.end;
    const auto& before = trial->parent < 0 ? *trial : at(trial->parent);
    return endOfTrial({run.marks, run.end}, {before.marks, before.end}, trial->step.id);
}

} // namespace halab::app
