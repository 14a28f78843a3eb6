#include "classroom/class_seat.h"

#include "classroom/class_line.h"
#include "classroom/code.h"
#include "classroom/kept_seat.h"
#include "classroom/lab_picture.h"
#include "classroom/progress.h"
#include "link/lab_controller.h"
#include "widgets/shown_text.h"

#include <QTimer>

#include <utility>

namespace halab::app {

ClassSeat::ClassSeat(LabController& controller, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
{
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        if (isIn())
            tellProgress(snapshot->guide);
    });
    connect(&controller, &LabController::pauseChanged, this, &ClassSeat::keepFrozen);
}

/// Until a step has begun again, the class sees what the student had.
void ClassSeat::tellProgress(const lab::GuideView& guide)
{
    if (guide.isCatchingUp() && m_progress.lab == guide.labId)
        m_progress.isWaiting = true;
    else
        m_progress = progressOf(guide);
    m_line->attendance->tell(m_progress);
}

/// Callbacks of a connection may lead here: it ends when they have returned, and the goodbye is on its way.
void ClassSeat::drop()
{
    if (!isIn())
        return;
    m_line->attendance->leave([] {});
    m_leaving.push_back(std::move(m_line));
    constexpr int goodbyeMs = 1000;
    QTimer::singleShot(goodbyeMs, this, [this] { m_leaving.erase(m_leaving.begin()); });
}

void ClassSeat::join(const Endpoint& place, const QString& name)
{
    drop();
    freeze(false); // by another teacher
    const auto kept = KeptSeat::load();
    m_place = QString::fromStdString(place.toString());
    m_name = name;
    m_trouble = tr("joining…");
    m_isWatched = false;
    m_seat = 0;
    const auto ticket = kept.place == m_place ? kept.ticket.toStdString() : std::string();
    m_line = std::make_unique<Line>();
    m_line->machine = makeMachineHost();
    m_line->attendance = std::make_unique<classroom::Attendance>(classLine(m_line->machine->host(), place),
        classroom::Joining{.name = name.toStdString(), .ticket = ticket}, events());
    if (const auto snapshot = m_controller.snapshot())
        tellProgress(snapshot->guide);
    Q_EMIT changed();
}

/// What comes from the class is carried out when its message is done with.
classroom::Attendance::Events ClassSeat::events()
{
    const auto later = [this, joined = ++m_joined](auto what) {
        const auto stillIn = [this, joined, what] {
            if (isIn() && joined == m_joined)
                what();
        };
        QMetaObject::invokeMethod(this, stillIn, Qt::QueuedConnection);
    };
    return {.joined =
                [this, later](const classroom::Welcome& welcome) {
                    later([this, welcome] {
                        auto kept = KeptSeat::load();
                        if (kept.place != m_place)
                            kept = {.place = m_place, .since = QDateTime::currentDateTime()};
                        kept.ticket = QString::fromStdString(welcome.ticket);
                        kept.name = m_name;
                        kept.save();
                        const auto open = m_controller.snapshot();
                        const bool isThere = open && open->guide.labId == welcome.task.lab;
                        m_seat = welcome.seat;
                        m_trouble.clear();
                        Q_EMIT changed();
                        take(welcome.task, isThere);
                    });
                },
        .ordered =
            [this, later](const classroom::Order& order) {
                later([this, order] {
                    if (order.kind == classroom::Order::Kind::Task)
                        take(order.task, false);
                    else
                        Q_EMIT told(shownText(order.text));
                });
            },
        .frozen = [this, later](bool on) { later([this, on] { freeze(on); }); },
        .lost =
            [this, later](const std::string& why) {
                later([this, why = shownLine(why)] {
                    m_trouble = tr("no connection to the class: %1").arg(why);
                    Q_EMIT changed();
                });
            },
        .back =
            [this, later] {
                later([this] {
                    m_trouble.clear();
                    Q_EMIT changed();
                });
            },
        .ended = [this, later](const std::string& why) { later([this, why = shownLine(why)] { end(why); }); },
        .watched =
            [this, later](bool on) {
                later([this, on] {
                    m_isWatched = on;
                    Q_EMIT changed();
                });
            },
        .picture = [this] { return picture(); }};
}

/// An exercise that was open in this class before goes on where it was left, unless the teacher sends a step.
void ClassSeat::take(const classroom::Task& task, bool isThere)
{
    const auto lab = shownLine(task.lab);
    auto kept = KeptSeat::load();
    const bool wasOpen = kept.labs.contains(lab);
    if (!wasOpen)
        kept.labs << lab;
    kept.course = shownLine(task.course);
    kept.save();
    if (!isThere)
        Q_EMIT taskWanted(lab, shownLine(task.timing), wasOpen && task.step == 0 ? -1 : task.step);
}

void ClassSeat::rejoin()
{
    const auto kept = KeptSeat::load();
    if (const auto place = classroom::placeOf(kept.place.toStdString()))
        join(*place, kept.name);
}

/// What the teacher sees who looks; without nodes where no lab is open.
classroom::Picture ClassSeat::picture() const
{
    const auto snapshot = m_controller.isOpen() ? m_controller.snapshot() : nullptr;
    return snapshot ? pictureOf(*snapshot, m_controller.isPaused()) : classroom::Picture();
}

QString ClassSeat::stateText() const
{
    if (!m_trouble.isEmpty())
        return m_trouble;
    const auto seat = tr("Seat %1, %2").arg(m_seat).arg(m_name);
    return m_isFrozen ? tr("%1. Your teacher has paused the lab").arg(seat)
        : m_isWatched ? tr("%1. Your teacher is looking at your lab").arg(seat)
                      : seat;
}

void ClassSeat::freeze(bool on)
{
    if (on == m_isFrozen)
        return;
    if (on)
        m_wasPaused = m_controller.isPaused();
    m_isFrozen = on;
    if (on)
        keepFrozen();
    else if (!m_wasPaused && m_controller.isOpen())
        m_controller.setPaused(false);
    Q_EMIT changed();
}

/// Also for a lab that is opened meanwhile, and for who presses *Go on*.
void ClassSeat::keepFrozen()
{
    if (!m_isFrozen || m_controller.isPaused() || !m_controller.isOpen())
        return;
    QMetaObject::invokeMethod(
        this,
        [this] {
            if (m_isFrozen && !m_controller.isPaused() && m_controller.isOpen())
                m_controller.setPaused(true);
        },
        Qt::QueuedConnection);
}

void ClassSeat::leave()
{
    drop();
    end({});
}

void ClassSeat::end(const QString& why)
{
    KeptSeat::forget();
    m_line.reset();
    m_isWatched = false;
    freeze(false);
    m_trouble.clear();
    Q_EMIT changed();
    if (!why.isEmpty())
        Q_EMIT ended(why);
}

} // namespace halab::app
