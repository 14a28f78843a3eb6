#include "gui/teach/classroom/student/student_session.h"

#include "classroom/join_code.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_controller.h"
#include "gui/teach/classroom/class_transport.h"
#include "gui/teach/classroom/lab_preview.h"

#include <QTimer>

#include <utility>

namespace halab::app {

StudentSession::StudentSession(LabController& controller, LabList& labs, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
    , m_labs(labs)
{
    connect(&controller, &LabController::opened, this, [this] { m_openFolder.clear(); });
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        if (isInClass() && m_seatNumber != 0)
            reportProgress(snapshot->guide);
    });
    connect(&controller, &LabController::failed, this, [this] {
        if (isInClass() && exercise() == m_task.lab)
            setBlocker(classroom::TaskBlocker::LoadFailed); // the lab page shows the error
    });
    connect(&controller, &LabController::pauseChanged, this, &StudentSession::enforceFreeze);
}

/// Sends the leave request and destroys the connection one second later. The request needs that time to be sent. Also,
/// the caller may be one of the connection's own callbacks.
void StudentSession::closeConnection()
{
    if (!isInClass())
        return;
    m_connection->attendance->leave([] {});
    m_closingConnections.push_back(std::move(m_connection));
    constexpr int leaveGraceMs = 1000;
    QTimer::singleShot(leaveGraceMs, this, [this] { m_closingConnections.erase(m_closingConnections.begin()); });
}

void StudentSession::join(const Endpoint& server, const QString& name)
{
    const auto address = QString::fromStdString(server.toString());
    m_keepsOpenLab = isInClass() && m_seatNumber != 0 && address == m_savedSeat.address;
    if (m_keepsOpenLab) {
        m_savedSeat.name = name;
        m_connection->attendance->rename(name.toStdString());
        return Q_EMIT changed();
    }
    closeConnection();
    Q_EMIT ballotChanged({});
    freeze(false); // lift a previous teacher's freeze
    m_savedSeat = SavedSeat::findOrCreate(address, name);
    m_isWatched = m_isConnectionLost = m_isDisplaced = m_isOtherStudentsRun = false;
    m_seatNumber = 0;
    m_task = {};
    m_progress = {};
    m_openLabName.clear();
    m_openFolder.clear();
    m_blocker = classroom::TaskBlocker::None;
    ++m_joinGeneration;
    m_connection = std::make_unique<Connection>();
    m_connection->machine = makeMachineHost();
    m_connection->attendance =
        std::make_unique<classroom::ClassClient>(makeClassTransport(m_connection->machine->host(), server),
            classroom::JoinRequest{.name = name.toStdString(), .ticket = m_savedSeat.ticket.toStdString()},
            makeCallbacks());
    Q_EMIT changed();
}

void StudentSession::rejoin(bool keepsOpenLab)
{
    const auto saved = savedSeat();
    if (const auto place = classroom::parseClassAddress(saved.address.toStdString()))
        join(*place, saved.name);
    m_keepsOpenLab = keepsOpenLab;
}

/// Runs `action` later from the event loop, so that the class connection can first finish handling the current message.
/// `action` is skipped if the student has left or rejoined the class in the meantime.
void StudentSession::postIfStillJoined(std::function<void()> action)
{
    const auto runIfStillJoined = [this, generation = m_joinGeneration, action = std::move(action)] {
        if (isInClass() && generation == m_joinGeneration)
            action();
    };
    QMetaObject::invokeMethod(this, runIfStillJoined, Qt::QueuedConnection);
}

classroom::ClassClient::Callbacks StudentSession::makeCallbacks()
{
    const auto setFlag = [this](bool StudentSession::*state, bool on) {
        postIfStillJoined([=, this] {
            this->*state = on;
            Q_EMIT changed();
        });
    };
    return {.onJoined =
                [this](const classroom::JoinResponse& response) {
                    postIfStillJoined([this, response] { welcome(response); });
                },
        .onCommand =
            [this](const classroom::TeacherCommand& command) {
                postIfStillJoined([this, command] {
                    if (command.kind == classroom::TeacherCommand::Kind::OpenTask)
                        acceptTask(command.task, OpenReason::Command);
                    else
                        Q_EMIT teacherMessageReceived(sanitizeText(command.text));
                });
            },
        .onFrozenChanged = [this](bool on) { postIfStillJoined([this, on] { freeze(on); }); },
        .onConnectionLost = [setFlag](const std::string&) { setFlag(&StudentSession::m_isConnectionLost, true); },
        .onReconnected = [setFlag] { setFlag(&StudentSession::m_isConnectionLost, false); },
        .onEnded =
            [this](const std::string& reason) {
                postIfStillJoined([this, reason = sanitizeLine(reason)] { end(reason); });
            },
        .onWatchedChanged = [setFlag](bool on) { setFlag(&StudentSession::m_isWatched, on); },
        .captureLabPreview = [this] { return makeLabPreview(); },
        .onDisplaced =
            [this] {
                postIfStillJoined([this] {
                    m_isDisplaced = true;
                    end({});
                });
            },
        .onBallotChanged =
            [this](const classroom::Ballot& ballot) {
                postIfStillJoined([this, ballot] { Q_EMIT ballotChanged(ballot); });
            }};
}

void StudentSession::vote(const classroom::Vote& vote)
{
    if (isInClass())
        m_connection->attendance->vote(vote);
}

void StudentSession::welcome(const classroom::JoinResponse& welcome)
{
    const auto ticket = QString::fromStdString(welcome.ticket);
    // the program may have ended before these results were reported
    if (m_seatNumber == 0 && ticket == m_savedSeat.ticket)
        for (const auto& work : std::as_const(m_savedSeat.labs))
            if (work.best.isDone())
                m_connection->attendance->setProgress(work.best);
    m_connection->attendance->setProgress(m_progress);
    m_savedSeat.ticket = ticket;
    m_savedSeat.hasLeft = false;
    m_savedSeat.save();
    m_savedSeat.bindToTab();
    m_seatNumber = welcome.seat;
    m_task = welcome.task;
    if (const auto snapshot = m_controller.snapshot())
        reportProgress(snapshot->guide);
    acceptTask(welcome.task, std::exchange(m_keepsOpenLab, false) ? OpenReason::Rejoin : OpenReason::Join);
}

classroom::LabPreview StudentSession::makeLabPreview() const
{
    const auto snapshot = m_controller.isOpen() ? m_controller.snapshot() : nullptr;
    return snapshot ? previewFromSnapshot(*snapshot, m_controller.openedStep(), m_controller.isPaused())
                    : classroom::LabPreview();
}

QString StudentSession::seatText() const
{
    return m_seatNumber == 0 ? tr("Joining the class…")
                             : tr("Seat %1, %2").arg(m_seatNumber).arg(sanitizeLine(m_savedSeat.name));
}

QString StudentSession::notice() const
{
    if (m_isConnectionLost)
        return m_seatNumber == 0
            ? tr("The class at %1 does not answer, or is full. HA Lab keeps trying.")
                  .arg(sanitizeLine(m_savedSeat.address))
            : tr("No connection to the class. Keep working: your points will arrive when it is back.");
    QStringList notices;
    if (m_isWatched)
        notices << tr("Your teacher is looking at your lab.");
    if (m_isFrozen)
        notices << tr("Your teacher has paused the lab.");
    if (m_blocker != classroom::TaskBlocker::None && !m_blockerMessage.isEmpty())
        notices << m_blockerMessage;
    return notices.join(u' ');
}

void StudentSession::freeze(bool on)
{
    if (on == m_isFrozen)
        return;
    if (on)
        m_wasPausedBeforeFreeze = m_controller.isPaused();
    m_isFrozen = on;
    if (on)
        enforceFreeze();
    else if (!m_wasPausedBeforeFreeze && m_controller.isOpen())
        m_controller.setPaused(false);
    Q_EMIT changed();
}

/// Keeps the lab paused while the teacher has frozen it. Pauses it again if, for example, another lab is opened or the
/// student presses Continue.
void StudentSession::enforceFreeze()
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

void StudentSession::leave()
{
    m_savedSeat = savedSeat();
    closeConnection();
    end({});
}

void StudentSession::end(const QString& reason)
{
    if (!m_isDisplaced && !m_savedSeat.ticket.isEmpty()) {
        m_savedSeat.hasLeft = true;
        m_savedSeat.save();
    }
    SavedSeat::unbindFromTab();
    m_connection.reset();
    Q_EMIT ballotChanged({});
    m_isWatched = false;
    freeze(false);
    Q_EMIT changed();
    if (!reason.isEmpty())
        Q_EMIT ended(reason);
}

} // namespace halab::app
