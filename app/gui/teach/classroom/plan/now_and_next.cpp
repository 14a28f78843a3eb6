#include "gui/teach/classroom/plan/now_and_next.h"

#include "gui/teach/classroom/class_host.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

struct DayText {
    Q_DECLARE_TR_FUNCTIONS(NowAndNext)
};

QString planItemTitle(const ClassHost& classHost, const PlanItem& item)
{
    return item.isBreak() ? DayText::tr("Break") : classHost.lessons().lessonFor(item.lab.toStdString()).title;
}

QString formatTimeOfDay(const QDateTime& at) { return at.time().toString(QStringLiteral("HH:mm")); }

} // namespace

NowAndNext nowAndNext(const ClassHost& classHost, const QDateTime& now)
{
    constexpr int secondsPerMinute = 60;
    const auto& plan = classHost.plan();
    const auto& items = plan.items();
    NowAndNext day;
    day.title = classHost.lesson().title;
    if (const int current = plan.current(); current >= 0) {
        const auto& item = items[current];
        const auto overrunSeconds = plan.currentEnd().secsTo(now);
        day.title = planItemTitle(classHost, item);
        day.isBreak = item.isBreak();
        day.isLate = overrunSeconds >= secondsPerMinute;
        day.until = item.begunAt > now ? DayText::tr("starts at %1").arg(formatTimeOfDay(item.begunAt))
                                       : DayText::tr("until %1").arg(formatTimeOfDay(plan.currentEnd()));
        day.elapsedFraction = std::clamp(1 + double(overrunSeconds) / (secondsPerMinute * item.minutes), 0.0, 1.0);
    }
    day.now = day.isLate ? DayText::tr("%1 · %2 min over time")
                               .arg(day.title, QString::number(plan.currentEnd().secsTo(now) / secondsPerMinute))
        : day.until.isEmpty() ? day.title
                              : DayText::tr("%1 · %2").arg(day.title, day.until);
    if (plan.hasNext()) {
        const auto& item = items[plan.next()];
        day.isBreakNext = item.isBreak();
        day.next = DayText::tr("Next: %1 · %2")
                       .arg(planItemTitle(classHost, item), formatTimeOfDay(plan.startTimes(now)[plan.next()]));
    }
    return day;
}

} // namespace halab::app
