#include "gui/teach/classroom/class_seat.h"

#include "classroom/code.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/classroom/class_line.h"
#include "gui/teach/classroom/lab_picture.h"

#include <QTimer>

#include <utility>

namespace halab::app {

ClassSeat::ClassSeat(LabController& controller, LabList& labs, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_labs(labs)
{
    connect(&controller, &LabController::opened, this, [this] { m_openFolder.clear(); });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        if (isIn() && m_seat != 0)
            tellProgress(snapshot->guide);
    });
    connect(&controller, &LabController::failed, this, [this] {
        if (isIn() && exercise() == m_task.lab)
            hinder(classroom::Hindrance::Broken); // the lab page shows the error
    });
    connect(&controller, &LabController::pauseChanged, this, &ClassSeat::keepFrozen);
}

/// Destroys the connection only after a delay: one of its callbacks may be the caller, and the leave request needs time
/// to be sent.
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
    const auto where = QString::fromStdString(place.toString());
    m_staysPut = isIn() && m_seat != 0 && where == m_kept.place;
    if (m_staysPut) {
        m_kept.name = name;
        m_line->attendance->rename(name.toStdString());
        return Q_EMIT changed();
    }
    drop();
    freeze(false); // lift a previous teacher's freeze
    m_kept = KeptSeat::of(where, name);
    m_isWatched = m_isLost = m_isDisplaced = m_isBorrowed = false;
    m_seat = 0;
    m_task = {};
    m_progress = {};
    m_open.clear();
    m_openFolder.clear();
    m_hindrance = classroom::Hindrance::None;
    ++m_joined;
    m_line = std::make_unique<Line>();
    m_line->machine = makeMachineHost();
    m_line->attendance = std::make_unique<classroom::Attendance>(classLine(m_line->machine->host(), place),
        classroom::Joining{.name = name.toStdString(), .ticket = m_kept.ticket.toStdString()}, events());
    Q_EMIT changed();
}

void ClassSeat::rejoin(bool staysPut)
{
    const auto before = kept();
    if (const auto place = classroom::placeOf(before.place.toStdString()))
        join(*place, before.name);
    m_staysPut = staysPut;
}

/// Deferring lets the connection finish handling the current message first.
void ClassSeat::later(std::function<void()> what)
{
    const auto stillIn = [this, joined = m_joined, what = std::move(what)] {
        if (isIn() && joined == m_joined)
            what();
    };
    QMetaObject::invokeMethod(this, stillIn, Qt::QueuedConnection);
}

classroom::Attendance::Events ClassSeat::events()
{
    const auto set = [this](bool ClassSeat::*state, bool on) {
        later([=, this] {
            this->*state = on;
            Q_EMIT changed();
        });
    };
    return {.joined = [this](const classroom::Welcome& said) { later([this, said] { welcome(said); }); },
        .ordered =
            [this](const classroom::Order& order) {
                later([this, order] {
                    if (order.kind == classroom::Order::Kind::Task)
                        take(order.task, Cause::Order);
                    else
                        Q_EMIT told(shownText(order.text));
                });
            },
        .frozen = [this](bool on) { later([this, on] { freeze(on); }); },
        .lost = [set](const std::string&) { set(&ClassSeat::m_isLost, true); },
        .back = [set] { set(&ClassSeat::m_isLost, false); },
        .ended = [this](const std::string& why) { later([this, why = shownLine(why)] { end(why); }); },
        .watched = [set](bool on) { set(&ClassSeat::m_isWatched, on); },
        .picture = [this] { return picture(); },
        .displaced =
            [this] {
                later([this] {
                    m_isDisplaced = true;
                    end({});
                });
            }};
}

void ClassSeat::welcome(const classroom::Welcome& welcome)
{
    const auto ticket = QString::fromStdString(welcome.ticket);
    if (m_seat == 0 && ticket == m_kept.ticket) // the program may have ended before these results were reported
        for (const auto& work : std::as_const(m_kept.labs))
            if (work.best.isDone())
                m_line->attendance->tell(work.best);
    m_line->attendance->tell(m_progress);
    m_kept.ticket = ticket;
    m_kept.hasLeft = false;
    m_kept.save();
    m_kept.keepForTab();
    m_seat = welcome.seat;
    m_task = welcome.task;
    if (const auto snapshot = m_controller.snapshot())
        tellProgress(snapshot->guide);
    take(welcome.task, std::exchange(m_staysPut, false) ? Cause::Return : Cause::Welcome);
}

classroom::Picture ClassSeat::picture() const
{
    const auto snapshot = m_controller.isOpen() ? m_controller.snapshot() : nullptr;
    return snapshot ? pictureOf(*snapshot, m_controller.isPaused()) : classroom::Picture();
}

QString ClassSeat::seatText() const
{
    return m_seat == 0 ? tr("Joining the class…") : tr("Seat %1, %2").arg(m_seat).arg(shownLine(m_kept.name));
}

QString ClassSeat::notice() const
{
    if (m_isLost)
        return m_seat == 0
            ? tr("The class at %1 does not answer, or is full. HA Lab keeps trying.").arg(shownLine(m_kept.place))
            : tr("No connection to the class. Keep working: your points will arrive when it is back.");
    QStringList notices;
    if (m_isWatched)
        notices << tr("Your teacher is looking at your lab.");
    if (m_isFrozen)
        notices << tr("Your teacher has paused the lab.");
    if (m_hindrance != classroom::Hindrance::None && !m_hindranceWhy.isEmpty())
        notices << m_hindranceWhy;
    return notices.join(u' ');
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

/// Pauses the lab again while it is frozen, for example after another lab is opened or the student presses Continue.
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
    m_kept = kept();
    drop();
    end({});
}

void ClassSeat::end(const QString& why)
{
    if (!m_isDisplaced && !m_kept.ticket.isEmpty()) {
        m_kept.hasLeft = true;
        m_kept.save();
    }
    KeptSeat::forgetForTab();
    m_line.reset();
    m_isWatched = false;
    freeze(false);
    Q_EMIT changed();
    if (!why.isEmpty())
        Q_EMIT ended(why);
}

} // namespace halab::app
