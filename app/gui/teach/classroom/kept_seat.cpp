#include "gui/teach/classroom/kept_seat.h"

#include "base/json.h"
#include "gui/kit/platform/tab_storage.h"
#include "gui/learn/course/saved_runs.h"

#include <QSettings>
#include <QUuid>

#include <algorithm>
#include <functional>

namespace halab::app {

namespace kept_seat_detail {

QString tabKey() { return QStringLiteral("seat"); }
QString groupOf(const QString& key)
{
    return key.isEmpty() ? QStringLiteral("class") : QStringLiteral("class/seats/") + key;
}

bool isOfTheDay(const KeptSeat& seat, const QDateTime& now)
{
    constexpr qint64 longest = 14 * 60 * 60;
    return !seat.place.isEmpty() && !seat.name.isEmpty() && seat.since.isValid() && seat.since.secsTo(now) < longest;
}

QString toText(const QMap<QString, KeptSeat::Work>& labs)
{
    json::Writer out;
    out.beginObject();
    for (auto work = labs.begin(); work != labs.end(); ++work) {
        out.key(work.key().toStdString()).beginObject().field("digest", work->digest.toStdString());
        classroom::write(out.field("run", lab::toJson(work->run)).key("best"), work->best);
        out.endObject();
    }
    out.endObject();
    return QString::fromStdString(out.take());
}

KeptSeat read(const QString& key)
{
    QSettings settings;
    settings.beginGroup(groupOf(key));
    KeptSeat seat{.place = settings.value(QStringLiteral("place")).toString(),
        .ticket = settings.value(QStringLiteral("ticket")).toString(),
        .name = settings.value(QStringLiteral("name")).toString(),
        .course = settings.value(QStringLiteral("course")).toString(),
        .since = settings.value(QStringLiteral("since")).toDateTime(),
        .key = key,
        .hasLeft = settings.value(QStringLiteral("left")).toBool()};
    for (const auto& lab : settings.value(QStringLiteral("labs")).toStringList()) // format of older versions
        seat.labs[lab].run = SavedRuns::load(lab).value_or(lab::SavedRun());
    const auto works = json::parse(settings.value(QStringLiteral("work")).toString().toStdString());
    if (works && works->object())
        for (const auto& [name, work] : *works->object())
            seat.labs[QString::fromStdString(name)] = {.best = classroom::progressFrom(work["best"]),
                .run = lab::savedRunFrom(std::string(work["run"].text())).value_or(lab::SavedRun()),
                .digest = QString::fromStdString(std::string(work["digest"].text()))};
    return seat;
}

/// Returns the seats of the current course day, newest first, and deletes expired ones.
QList<KeptSeat> all()
{
    QSettings settings;
    settings.sync();
    settings.beginGroup(QStringLiteral("class/seats"));
    QList<KeptSeat> seats;
    for (const auto& key : settings.childGroups() + QStringList{QString()}) {
        if (const auto seat = read(key); isOfTheDay(seat, QDateTime::currentDateTime()))
            seats << seat;
        else if (!key.isEmpty() && seat.since.isValid()) // without a date, another tab is still writing it
            settings.remove(key);
    }
    std::ranges::stable_sort(seats, std::greater(), &KeptSeat::since);
    return seats;
}

} // namespace kept_seat_detail

bool KeptSeat::isFresh(const QDateTime& now) const { return !hasLeft && kept_seat_detail::isOfTheDay(*this, now); }

bool KeptSeat::sharesMachine() const
{
    return std::ranges::any_of(
        kept_seat_detail::all(), [this](const KeptSeat& other) { return other.key != key && other.name != name; });
}

KeptSeat KeptSeat::load()
{
    auto seats = kept_seat_detail::all();
    seats.removeIf([](const KeptSeat& seat) { return seat.hasLeft && !seat.isOfTab(); });
    const auto own = std::ranges::find_if(seats, &KeptSeat::isOfTab);
    return own == seats.end() ? seats.value(0) : *own;
}

KeptSeat KeptSeat::of(const QString& place, const QString& name)
{
    for (const auto& seat : kept_seat_detail::all())
        if (seat.place == place && seat.name == name)
            return seat;
    return {.place = place,
        .name = name,
        .since = QDateTime::currentDateTime(),
        .key = QUuid::createUuid().toString(QUuid::Id128)};
}

void KeptSeat::save() const
{
    QSettings settings;
    settings.beginGroup(kept_seat_detail::groupOf(key));
    settings.setValue(QStringLiteral("place"), place);
    settings.setValue(QStringLiteral("ticket"), ticket);
    settings.setValue(QStringLiteral("name"), name);
    settings.setValue(QStringLiteral("course"), course);
    settings.setValue(QStringLiteral("work"), kept_seat_detail::toText(labs));
    settings.setValue(QStringLiteral("left"), hasLeft);
    settings.setValue(QStringLiteral("since"), since);
}

void KeptSeat::keepForTab() const { keepInTab(kept_seat_detail::tabKey(), kept_seat_detail::groupOf(key)); }
void KeptSeat::forgetForTab() { keepInTab(kept_seat_detail::tabKey(), {}); }

bool KeptSeat::isOfTab() const
{
    return !place.isEmpty() && keptInTab(kept_seat_detail::tabKey()) == kept_seat_detail::groupOf(key);
}

} // namespace halab::app
