#include "gui/teach/classroom/plan/day_plan.h"

#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

const QString dayPlanKey = QStringLiteral("coursePlan"), dayItemsKey = QStringLiteral("coursePlan/items");

} // namespace

int DayPlan::current() const
{
    const auto begun = std::ranges::count_if(m_items, [](const PlanItem& item) { return item.begunAt.isValid(); });
    return int(begun) - 1;
}

QList<QDateTime> DayPlan::startTimes(const QDateTime& now) const
{
    QList<QDateTime> times;
    times.reserve(m_items.size());
    QDateTime at(now.date(), start);
    const int running = current();
    for (int i = 0; i < m_items.size(); ++i) {
        const auto& item = m_items[i];
        if (item.begunAt.isValid())
            at = item.begunAt;
        times << at;
        at = at.addSecs(qint64{60} * item.minutes);
        if (i == running)
            at = std::max(at, now); // the current item may be overrunning
    }
    return times;
}

QDateTime DayPlan::currentEnd() const
{
    const int running = current();
    return running < 0 ? QDateTime() : m_items[running].begunAt.addSecs(qint64{60} * m_items[running].minutes);
}

QDateTime DayPlan::end(const QDateTime& now) const
{
    const auto begins = startTimes(now);
    return begins.isEmpty() ? QDateTime() : begins.last().addSecs(qint64{60} * m_items.last().minutes);
}

void DayPlan::add(const PlanItem& item)
{
    if (m_items.size() < itemsMax)
        m_items << PlanItem{.lab = item.lab, .minutes = std::clamp(item.minutes, 1, minutesMax)};
}

void DayPlan::setMinutes(int index, int minutes)
{
    if (index >= 0 && index < m_items.size())
        m_items[index].minutes = std::clamp(minutes, 1, minutesMax);
}

int DayPlan::move(int from, int to)
{
    to = std::clamp(to, next(), std::max(next(), int(m_items.size()) - 1));
    if (from < next() || from >= m_items.size())
        return from;
    m_items.move(from, to);
    return to;
}

void DayPlan::remove(int index)
{
    if (index >= next() && index < m_items.size())
        m_items.removeAt(index);
}

void DayPlan::beginNext(const QDateTime& now)
{
    if (!hasNext())
        return;
    if (current() == 0) // the teacher may go on before the planned start
        m_items[0].begunAt = std::min(m_items[0].begunAt, now);
    m_items[next()].begunAt = now;
}

void DayPlan::begin(const QString& lab, int minutes, const QDateTime& now)
{
    const int index = next();
    if (index > 0 && m_items[index - 1].lab == lab) {
        // The class was opened again. Long after the planned end, the earlier start was a rehearsal or another class.
        constexpr int resumeSecondsMax = 30 * 60;
        if (currentEnd().secsTo(now) > resumeSecondsMax)
            m_items[index - 1].begunAt = now;
        return;
    }
    const auto planned = std::ranges::find(m_items.begin() + index, m_items.end(), lab, &PlanItem::lab);
    const bool opensPlannedDay = index == 0 && planned != m_items.end();
    if (planned != m_items.end())
        m_items.move(planned - m_items.begin(), index);
    else
        m_items.insert(index, {.lab = lab, .minutes = std::clamp(minutes, 1, minutesMax)});
    beginNext(opensPlannedDay ? std::max(now, QDateTime(now.date(), start)) : now);
}

bool DayPlan::hasSavedPlan() { return QSettings().contains(dayPlanKey + QStringLiteral("/start")); }

DayPlan DayPlan::load(const QDate& today)
{
    QSettings settings;
    DayPlan plan;
    plan.course = settings.value(dayPlanKey + QStringLiteral("/course")).toString();
    if (const auto start = settings.value(dayPlanKey + QStringLiteral("/start")).toTime(); start.isValid())
        plan.start = start;
    const int count = std::min(settings.beginReadArray(dayItemsKey), itemsMax);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        plan.add({.lab = settings.value(QStringLiteral("lab")).toString(),
            .minutes = settings.value(QStringLiteral("minutes")).toInt()});
        const auto begunAt = settings.value(QStringLiteral("begunAt")).toDateTime();
        if (begunAt.date() == today && plan.current() == i - 1)
            plan.m_items[i].begunAt = begunAt;
    }
    settings.endArray();
    return plan;
}

void DayPlan::save() const
{
    QSettings settings;
    settings.remove(dayPlanKey);
    settings.setValue(dayPlanKey + QStringLiteral("/course"), course);
    settings.setValue(dayPlanKey + QStringLiteral("/start"), start);
    settings.beginWriteArray(dayItemsKey, int(m_items.size()));
    for (int i = 0; i < m_items.size(); ++i) {
        settings.setArrayIndex(i);
        settings.setValue(QStringLiteral("lab"), m_items[i].lab);
        settings.setValue(QStringLiteral("minutes"), m_items[i].minutes);
        if (m_items[i].begunAt.isValid())
            settings.setValue(QStringLiteral("begunAt"), m_items[i].begunAt);
    }
    settings.endArray();
}

} // namespace halab::app
