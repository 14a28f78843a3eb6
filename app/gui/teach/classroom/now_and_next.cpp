#include "gui/teach/classroom/now_and_next.h"

#include "gui/teach/classroom/class_desk.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

struct DayText {
    Q_DECLARE_TR_FUNCTIONS(NowAndNext)
};

QString dayTitle(const ClassDesk& desk, const PlanItem& item)
{
    return item.isBreak() ? DayText::tr("Break") : desk.lessons().of(item.lab.toStdString()).title;
}

QString dayClock(const QDateTime& at) { return at.time().toString(QStringLiteral("HH:mm")); }

} // namespace

NowAndNext nowAndNext(const ClassDesk& desk, const QDateTime& now)
{
    constexpr int secondsOfMinute = 60;
    const auto& plan = desk.plan();
    const auto& items = plan.items();
    NowAndNext day;
    day.title = desk.lesson().title;
    if (const int current = plan.current(); current >= 0) {
        const auto& item = items[current];
        const auto over = plan.currentEnd().secsTo(now);
        day.title = dayTitle(desk, item);
        day.isBreak = item.isBreak();
        day.isLate = over >= secondsOfMinute;
        day.until = DayText::tr("until %1").arg(dayClock(plan.currentEnd()));
        day.share = std::clamp(1 + double(over) / (secondsOfMinute * item.minutes), 0.0, 1.0);
    }
    day.now = day.isLate ? DayText::tr("%1, %2 min over time")
                               .arg(day.title, QString::number(plan.currentEnd().secsTo(now) / secondsOfMinute))
        : day.until.isEmpty() ? day.title
                              : DayText::tr("%1, %2").arg(day.title, day.until);
    if (plan.hasNext()) {
        const auto& item = items[plan.next()];
        day.isBreakNext = item.isBreak();
        day.next = DayText::tr("Next: %1, %2").arg(dayTitle(desk, item), dayClock(plan.times(now)[plan.next()]));
    }
    return day;
}

} // namespace halab::app
