#include "classroom/roster.h"

#include "classroom/first_answers.h"
#include "classroom/saved_class.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

namespace {

constexpr char seatInUseMessage[] = "this seat is in use in another window";

} // namespace

const StudentProgress* Seat::effectiveProgressIn(const std::string& lab) const
{
    const auto result = results.find(lab);
    const auto* best = result == results.end() ? nullptr : &result->second.progress;
    return progress.lab == lab && !(best && (best->isDone() || progress.step < 0)) ? &progress : best;
}

const StudentAnswer* Seat::answerTo(const std::string& lab, const std::string& question) const
{
    const auto result = results.find(lab);
    for (const auto* candidate :
        {effectiveProgressIn(lab), &progress, result == results.end() ? nullptr : &result->second.progress})
        if (candidate && candidate->lab == lab && candidate->answers.contains(question))
            return &candidate->answers.at(question);
    return nullptr;
}

Duration Seat::stuckFor(Time now) const
{
    if (progress.isDone() || progress.isWaiting || isFrozen || !isConnected || progress.step < 0)
        return Duration::zero();
    const auto idleTime = now - lastProgressAt;
    return idleTime >= Roster::stuckAfter ? idleTime : Duration::zero();
}

Duration Seat::timeTaken(Time now) const
{
    const auto until = !isZero(doneAt) ? doneAt : isConnected ? now : lastContactAt;
    const auto bestResult = results.find(progress.lab);
    return std::max(Duration::zero(), until - (bestResult == results.end() ? joinedAt : bestResult->second.begunAt));
}

Roster::Roster(ClassTask task, std::function<std::string()> makeTicket)
    : m_task(std::move(task))
    , m_makeTicket(std::move(makeTicket))
{
}

/// Returns the name `wanted`, made unique in the class. Appends a number, such as " (2)", if another student already
/// has that name.
std::string Roster::uniqueName(const std::string& wanted, int seat) const
{
    const auto isTaken = [&](const std::string& name) {
        return std::ranges::any_of(
            m_seats, [&](const auto& entry) { return entry.first != seat && entry.second.name == name; });
    };
    auto name = wanted;
    for (std::size_t i = 2; isTaken(name) && i <= seatsMax + 1; ++i)
        name = wanted + " (" + std::to_string(i) + ")";
    return name;
}

void Roster::rename(Seat& seat, const std::string& enteredName)
{
    if (enteredName == seat.enteredName)
        return;
    seat.enteredName = enteredName;
    seat.name = uniqueName(enteredName, seat.number);
    ++m_revision;
}

void Roster::appendLogEntry(Seat& seat, SeatActivity logEntry)
{
    seat.activityLog.push_back(std::move(logEntry));
    if (seat.activityLog.size() > activitiesMax)
        seat.activityLog.pop_front();
    ++m_revision;
}

/// Gives the student's session to the window `clientId`. Fails if another window may still be using the session.
/// A reloaded page may take over the session, but a duplicated tab may not. Both present the same session token, so a
/// duplicated tab is recognized by the previous window still sending status reports.
Status Roster::claimSeat(SeatSession& session, const std::string& clientId, Time now)
{
    const auto& seat = m_seats.at(session.seat);
    if (session.isHeldByOtherThan(clientId) && seat.isConnected && now - seat.lastContactAt < takeoverTimeout) {
        if (std::exchange(session.claimant, clientId) != clientId)
            session.claimedAt = now;
        // the last report of a closed window may still be in flight
        constexpr std::chrono::milliseconds inFlightGrace{500};
        if (seat.lastContactAt > session.claimedAt + inFlightGrace)
            return fail(ErrorKind::Unsupported, seatInUseMessage);
        return fail(ErrorKind::Timeout, "this seat was in use a moment ago");
    }
    session.holder = clientId;
    return {};
}

Result<JoinResponse> Roster::join(const JoinRequest& request, Time now)
{
    auto found = m_sessionsByTicket.find(request.ticket);
    if (const auto before = m_ticketsByClientId.find(request.clientId);
        found == m_sessionsByTicket.end() && before != m_ticketsByClientId.end())
        found = m_sessionsByTicket.find(before->second);
    if (found != m_sessionsByTicket.end()) {
        HALAB_TRY(claimSeat(found->second, request.clientId, now));
        auto& seat = m_seats.at(found->second.seat);
        if (!seat.isConnected)
            appendLogEntry(seat, {.at = now, .kind = SeatActivity::Kind::Reconnected});
        rename(seat, request.name);
        seat.isConnected = true;
        seat.hasLeft = false;
        seat.lastContactAt = seat.lastProgressAt = seat.taskAssignedAt = now;
        return JoinResponse{.ticket = found->first, .seat = seat.number, .task = m_task};
    }
    if (m_seats.size() >= seatsMax)
        return fail(ErrorKind::Limit, "this class is full (limit: " + std::to_string(seatsMax) + " students)");
    Seat seat;
    seat.number = ++m_lastSeatNumber;
    rename(seat, request.name);
    seat.joinedAt = seat.lastContactAt = seat.lastProgressAt = seat.taskAssignedAt = now;
    seat.isFrozen = m_isFrozen;
    appendLogEntry(seat, {.at = now, .kind = SeatActivity::Kind::Joined});
    auto ticket = m_makeTicket();
    m_sessionsByTicket[ticket] = {.seat = seat.number, .pendingCommands = {}, .holder = request.clientId};
    if (!request.clientId.empty())
        m_ticketsByClientId[request.clientId] = ticket;
    const int number = seat.number;
    m_seats.emplace(number, std::move(seat));
    return JoinResponse{.ticket = std::move(ticket), .seat = number, .task = m_task};
}

/// Compares `current` with the student's previous progress report, and adds the changes to the activity log. Also
/// updates `seat.lastProgressAt` and `seat.doneAt`.
void Roster::logProgressChanges(Seat& seat, const StudentProgress& current, Time at)
{
    const auto& before = seat.progress;
    const bool isOtherExercise = current.lab != before.lab || current.stepCount != before.stepCount;
    if (isOtherExercise || current.step != before.step || current.checksPassed != before.checksPassed ||
        current.isWaiting || before.isWaiting)
        seat.lastProgressAt = at;
    const auto bestResult = seat.results.find(current.lab);
    const auto containsAnswer = [](const StudentProgress& progress, const auto& entry) {
        const auto old = progress.answers.find(entry.first);
        return old != progress.answers.end() && old->second == entry.second;
    };
    for (const auto& entry : current.answers) {
        const auto& [question, answer] = entry;
        // A resumed lab reports its earlier answers again.
        const bool isKnown = (!isOtherExercise && containsAnswer(before, entry)) ||
            (bestResult != seat.results.end() && containsAnswer(bestResult->second.progress, entry));
        if (!isKnown && !answer.value.empty())
            appendLogEntry(seat,
                {.at = at,
                    .kind = answer.isRight ? SeatActivity::Kind::AnsweredRight : SeatActivity::Kind::AnsweredWrong,
                    .step = before.step,
                    .question = question,
                    .value = answer.value,
                    .lab = current.lab});
    }
    if (!current.failedCheck.empty() && current.failedCheck != before.failedCheck)
        appendLogEntry(seat,
            {.at = at,
                .kind = SeatActivity::Kind::CheckFailed,
                .step = current.step,
                .value = current.failedCheck,
                .lab = current.lab});
    if (!isOtherExercise && current.hintsTaken > before.hintsTaken)
        appendLogEntry(
            seat, {.at = at, .kind = SeatActivity::Kind::HintTaken, .step = current.step, .lab = current.lab});
    if (current.step == before.step && !isOtherExercise)
        return;
    if (!current.isDone())
        seat.doneAt = zeroTime;
    else if (isZero(seat.doneAt))
        seat.doneAt = at;
    const bool isRepeated =
        isOtherExercise && bestResult != seat.results.end() && current.isDone() && bestResult->second.progress.isDone();
    if (current.step >= 0 && !isRepeated)
        appendLogEntry(seat,
            {.at = at,
                .kind = current.isDone() ? SeatActivity::Kind::ExerciseDone : SeatActivity::Kind::StepReached,
                .step = current.step,
                .lab = current.lab});
}

Result<ReportResponse> Roster::report(const StudentReport& report, Time now)
{
    if (m_revokedTickets.contains(report.ticket))
        return fail(ErrorKind::Canceled, "your teacher has taken this seat out of the class");
    const auto found = m_sessionsByTicket.find(report.ticket);
    if (found == m_sessionsByTicket.end())
        return fail(ErrorKind::NotFound, "this class does not know you: please join again");
    auto& session = found->second;
    if (session.isHeldByOtherThan(report.clientId))
        return fail(ErrorKind::Unsupported, seatInUseMessage);
    if (session.holder.empty()) // the class was restored
        session.holder = report.clientId;
    auto& seat = m_seats.at(session.seat);
    if (!seat.isConnected) {
        seat.lastProgressAt = now; // time spent disconnected does not count as being stuck
        appendLogEntry(seat, {.at = now, .kind = SeatActivity::Kind::Reconnected});
    }
    seat.isConnected = true;
    seat.hasLeft = false;
    seat.lastContactAt = now;
    if (seat.isFrozen)
        seat.lastProgressAt = now;
    if (auto progress = withFirstAnswers(report.progress, seat); seat.progress != progress) {
        logProgressChanges(seat, progress, now);
        seat.progress = std::move(progress);
        ++m_revision;
    }
    storeBestResult(seat, now);
    seat.taskBlocker = report.taskBlocker;
    const bool isWatched = seat.number == m_watchedSeat;
    if (isWatched && report.labPreview) {
        m_labPreview = report.labPreview;
        ++m_previewRevision;
    }
    while (!session.pendingCommands.empty() && session.pendingCommands.front().number <= report.lastCommandNumber)
        session.pendingCommands.pop_front();
    constexpr std::size_t commandsPerResponse = 2; // limits the response size; the rest follow in later responses
    const auto end = session.pendingCommands.begin() +
        static_cast<std::ptrdiff_t>(std::min(commandsPerResponse, session.pendingCommands.size()));
    ReportResponse response{
        .commands = {session.pendingCommands.begin(), end}, .isFrozen = seat.isFrozen, .isWatched = isWatched};
    if (report.vote) {
        const auto voter = Audience::voterOfSeat(seat.number);
        m_audience.admitSeat(seat.number, now);
        m_audience.cast(voter, *report.vote);
        if (m_audience.shownPoll())
            response.ballot = m_audience.ballotFor(voter);
    }
    return response;
}

void Roster::showToAudience(AudienceScreen screen)
{
    m_audience.show(std::move(screen));
    const auto* question = m_audience.openQuestion();
    for (const auto& [number, seat] : m_seats)
        if (const auto* answer = question ? seat.answerTo(question->lab, question->id) : nullptr)
            m_audience.presume(Audience::voterOfSeat(number), answer->firstValue());
}

/// Stores the student's current progress as their result for the exercise, unless an earlier result is better. Once the
/// exercise is completed, later work changes neither the recorded time nor the recorded answers.
void Roster::storeBestResult(Seat& seat, Time now)
{
    const auto& progress = seat.progress;
    const auto found = seat.results.find(progress.lab);
    if (progress.stepCount == 0 || (found == seat.results.end() && seat.results.size() >= resultsPerSeatMax))
        return;
    if (found == seat.results.end()) {
        const auto begunAt = seat.results.empty() ? seat.joinedAt : now;
        seat.results[progress.lab] = {.progress = progress, .begunAt = begunAt, .workedUntil = now};
        return;
    }
    auto& result = found->second;
    if (!result.progress.isDone())
        result.workedUntil = now;
    if (progress.isBehind(result.progress))
        return;
    const auto before = std::exchange(result.progress, progress);
    if (before.isDone())
        result.progress.answers = before.answers;
}

void Roster::watch(int seat)
{
    if (seat == m_watchedSeat)
        return;
    m_watchedSeat = seat;
    m_labPreview.reset();
    ++m_previewRevision;
}

void Roster::leave(const std::string& ticket, Time now, const std::string& clientId)
{
    const auto found = m_sessionsByTicket.find(ticket);
    if (found == m_sessionsByTicket.end() || found->second.isHeldByOtherThan(clientId))
        return;
    auto& seat = m_seats.at(found->second.seat);
    seat.isConnected = false;
    seat.hasLeft = true;
    seat.lastContactAt = now;
    appendLogEntry(seat, {.at = now, .kind = SeatActivity::Kind::Disconnected});
}

void Roster::send(const std::vector<int>& seats, TeacherCommand command)
{
    command.number = ++m_lastCommandNumber;
    command.text = truncateMultiline(command.text, textBytesMax);
    for (auto& [ticket, session] : m_sessionsByTicket) {
        if (!std::ranges::contains(seats, session.seat))
            continue;
        auto& seat = m_seats.at(session.seat);
        if (command.kind == TeacherCommand::Kind::OpenTask) { // a new task replaces pending ones
            std::erase_if(session.pendingCommands,
                [](const TeacherCommand& other) { return other.kind == TeacherCommand::Kind::OpenTask; });
            seat.taskAssignedAt = m_lastPollAt;
        }
        session.pendingCommands.push_back(command);
        if (session.pendingCommands.size() > commandsMax)
            session.pendingCommands.pop_front();
        if (command.kind != TeacherCommand::Kind::Hint)
            continue;
        const auto& lab = seat.progress.lab.empty() ? m_task.lab : seat.progress.lab;
        ++seat.hintsSent[lab];
        appendLogEntry(seat,
            {.at = m_lastPollAt,
                .kind = SeatActivity::Kind::HintSent,
                .value = truncateToLine(command.text, answerBytesMax),
                .lab = lab});
    }
    ++m_revision;
}

void Roster::freeze(const std::vector<int>& seats, bool isFrozen)
{
    for (const int number : seats)
        if (const auto seat = m_seats.find(number); seat != m_seats.end())
            seat->second.isFrozen = isFrozen;
    ++m_revision;
}

void Roster::freezeAll(bool isFrozen)
{
    m_isFrozen = isFrozen;
    freeze(seatNumbers(), isFrozen);
}

void Roster::setTask(const ClassTask& task)
{
    m_task = task;
    send(seatNumbers(), {.kind = TeacherCommand::Kind::OpenTask, .text = {}, .task = task});
}

void Roster::remove(int seat)
{
    const auto found =
        std::ranges::find_if(m_sessionsByTicket, [seat](const auto& entry) { return entry.second.seat == seat; });
    if (found == m_sessionsByTicket.end())
        return;
    if (m_revokedTickets.size() >= seatsMax)
        m_revokedTickets.erase(m_revokedTickets.begin());
    m_revokedTickets.insert(found->first);
    if (seat == m_watchedSeat)
        watch(0);
    m_sessionsByTicket.erase(found);
    m_seats.erase(seat);
    ++m_revision;
}

std::string Roster::ticketOf(int seat) const
{
    const auto found =
        std::ranges::find_if(m_sessionsByTicket, [seat](const auto& entry) { return entry.second.seat == seat; });
    return found == m_sessionsByTicket.end() ? std::string() : found->first;
}

void Roster::restore(const SavedClass& saved)
{
    constexpr std::uint64_t unsavedCommandsMax = 1000; // skips the numbers of commands sent after the last save
    m_lastCommandNumber = saved.lastCommandNumber + unsavedCommandsMax;
    m_audience.restore(saved.polls);
    for (const auto& [seat, ticket] : saved.seats) {
        if (ticket.empty() || m_sessionsByTicket.contains(ticket) || !m_seats.emplace(seat.number, seat).second)
            continue;
        m_seats.at(seat.number).isConnected = false;
        m_sessionsByTicket[ticket] = {.seat = seat.number, .pendingCommands = {}};
        m_lastSeatNumber = std::max(m_lastSeatNumber, seat.number);
    }
    ++m_revision;
}

bool Roster::markAbsentSeats(Time now)
{
    m_lastPollAt = now;
    m_audience.forgetAbsentVoters(now);
    const auto before = m_revision;
    for (auto& [number, seat] : m_seats) {
        if (!seat.isConnected || now - seat.lastContactAt < disconnectTimeout)
            continue;
        seat.isConnected = false;
        appendLogEntry(seat, {.at = seat.lastContactAt, .kind = SeatActivity::Kind::Disconnected});
    }
    return m_revision != before;
}

std::vector<int> Roster::seatNumbers() const
{
    std::vector<int> numbers;
    numbers.reserve(m_seats.size());
    for (const auto& [number, seat] : m_seats)
        numbers.push_back(number);
    return numbers;
}

} // namespace halab::classroom
