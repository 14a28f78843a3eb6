#include "classroom/roster.h"

#include "classroom/kept_class.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

namespace roster_detail {

constexpr char inUse[] = "this seat is in use in another window";

} // namespace roster_detail

const Progress* Seat::standingIn(const std::string& lab) const
{
    const auto result = results.find(lab);
    const auto* best = result == results.end() ? nullptr : &result->second.progress;
    return progress.lab == lab && !(best && (best->isDone() || progress.step < 0)) ? &progress : best;
}

const Answer* Seat::answerTo(const std::string& lab, const std::string& question) const
{
    const auto result = results.find(lab);
    for (const auto* one : {standingIn(lab), &progress, result == results.end() ? nullptr : &result->second.progress})
        if (one && one->lab == lab && one->answers.contains(question))
            return &one->answers.at(question);
    return nullptr;
}

Duration Seat::stuckFor(Time now) const
{
    if (progress.isDone() || progress.isWaiting || isFrozen || !isHere || progress.step < 0)
        return Duration::zero();
    const auto still = now - movedAt;
    return still >= Roster::stuckAfter ? still : Duration::zero();
}

Duration Seat::timeTaken(Time now) const
{
    const auto until = !isZero(doneAt) ? doneAt : isHere ? now : heardAt;
    const auto standing = results.find(progress.lab);
    return std::max(Duration::zero(), until - (standing == results.end() ? joinedAt : standing->second.begunAt));
}

Roster::Roster(Task task, std::function<std::string()> makeTicket)
    : m_task(std::move(task))
    , m_makeTicket(std::move(makeTicket))
{
}

/// Appends a number, such as " (2)", if another seat has the same name.
std::string Roster::freeName(const std::string& wanted, int seat) const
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

void Roster::rename(Seat& seat, const std::string& typed)
{
    if (typed == seat.typed)
        return;
    seat.typed = typed;
    seat.name = freeName(typed, seat.number);
    ++m_changes;
}

void Roster::note(Seat& seat, Note note)
{
    seat.notes.push_back(std::move(note));
    if (seat.notes.size() > notesMax)
        seat.notes.pop_front();
    ++m_changes;
}

/// A reloaded page and a duplicated tab present the same ticket. Only a further report from the first window
/// distinguishes them.
Status Roster::claim(Post& post, const std::string& attempt, Time now)
{
    const auto& seat = m_seats.at(post.seat);
    if (post.isHeldAgainst(attempt) && seat.isHere && now - seat.heardAt < freeAfter) {
        if (std::exchange(post.claimant, attempt) != attempt)
            post.claimedAt = now;
        constexpr std::chrono::milliseconds onItsWay{500}; // the last report of a closed window may still be in flight
        if (seat.heardAt > post.claimedAt + onItsWay)
            return fail(ErrorKind::Unsupported, roster_detail::inUse);
        return fail(ErrorKind::Timeout, "this seat was in use a moment ago");
    }
    post.holder = attempt;
    return {};
}

Result<Welcome> Roster::join(const Joining& joining, Time now)
{
    auto known = m_tickets.find(joining.ticket);
    if (const auto before = m_attempts.find(joining.attempt); known == m_tickets.end() && before != m_attempts.end())
        known = m_tickets.find(before->second);
    if (known != m_tickets.end()) {
        HALAB_TRY(claim(known->second, joining.attempt, now));
        auto& seat = m_seats.at(known->second.seat);
        if (!seat.isHere)
            note(seat, {.at = now, .kind = Note::Kind::Back, .question = {}, .value = {}});
        rename(seat, joining.name);
        seat.isHere = true;
        seat.hasLeft = false;
        seat.heardAt = seat.movedAt = seat.taskAt = now;
        return Welcome{.ticket = known->first, .seat = seat.number, .task = m_task};
    }
    if (m_seats.size() >= seatsMax)
        return fail(ErrorKind::Limit, "this class is full");
    Seat seat;
    seat.number = ++m_lastSeat;
    rename(seat, joining.name);
    seat.joinedAt = seat.heardAt = seat.movedAt = seat.taskAt = now;
    seat.isFrozen = m_isFrozen;
    note(seat, {.at = now, .kind = Note::Kind::Joined, .question = {}, .value = {}});
    auto ticket = m_makeTicket();
    m_tickets[ticket] = {.seat = seat.number, .orders = {}, .holder = joining.attempt};
    if (!joining.attempt.empty())
        m_attempts[joining.attempt] = ticket;
    const int number = seat.number;
    m_seats.emplace(number, std::move(seat));
    return Welcome{.ticket = std::move(ticket), .seat = number, .task = m_task};
}

/// Derives activity log entries from the difference to the previous report.
void Roster::compare(Seat& seat, const Progress& now, Time at)
{
    const auto& before = seat.progress;
    const bool isAnew = now.lab != before.lab || now.steps != before.steps;
    if (isAnew || now.step != before.step || now.passed != before.passed || now.isWaiting || before.isWaiting)
        seat.movedAt = at;
    const auto standing = seat.results.find(now.lab);
    const auto isIn = [](const Progress& progress, const auto& entry) {
        const auto old = progress.answers.find(entry.first);
        return old != progress.answers.end() && old->second == entry.second;
    };
    for (const auto& entry : now.answers) {
        const auto& [question, answer] = entry;
        // A resumed lab reports its earlier answers again.
        const bool isKnown = (!isAnew && isIn(before, entry)) ||
            (standing != seat.results.end() && isIn(standing->second.progress, entry));
        if (!isKnown && !answer.value.empty())
            note(seat,
                {.at = at,
                    .kind = answer.isRight ? Note::Kind::Right : Note::Kind::Wrong,
                    .step = before.step,
                    .question = question,
                    .value = answer.value,
                    .lab = now.lab});
    }
    if (!isAnew && now.hints > before.hints)
        note(seat, {.at = at, .kind = Note::Kind::Hint, .step = now.step, .question = {}, .value = {}, .lab = now.lab});
    if (now.step == before.step && !isAnew)
        return;
    if (!now.isDone())
        seat.doneAt = zeroTime;
    else if (isZero(seat.doneAt))
        seat.doneAt = at;
    const bool isRepeated =
        isAnew && standing != seat.results.end() && now.isDone() && standing->second.progress.isDone();
    if (now.step >= 0 && !isRepeated)
        note(seat,
            {.at = at,
                .kind = now.isDone() ? Note::Kind::Done : Note::Kind::Step,
                .step = now.step,
                .question = {},
                .value = {},
                .lab = now.lab});
}

Result<Reply> Roster::report(const Report& report, Time now)
{
    if (m_removed.contains(report.ticket))
        return fail(ErrorKind::Canceled, "your teacher has taken this seat out of the class");
    const auto known = m_tickets.find(report.ticket);
    if (known == m_tickets.end())
        return fail(ErrorKind::NotFound, "this class does not know you: please join again");
    auto& post = known->second;
    if (post.isHeldAgainst(report.attempt))
        return fail(ErrorKind::Unsupported, roster_detail::inUse);
    if (post.holder.empty()) // the class was restored
        post.holder = report.attempt;
    auto& seat = m_seats.at(post.seat);
    if (!seat.isHere) {
        seat.movedAt = now; // time spent disconnected does not count as being stuck
        note(seat, {.at = now, .kind = Note::Kind::Back, .question = {}, .value = {}});
    }
    seat.isHere = true;
    seat.hasLeft = false;
    seat.heardAt = now;
    if (seat.isFrozen)
        seat.movedAt = now;
    if (seat.progress != report.progress) {
        compare(seat, report.progress, now);
        seat.progress = report.progress;
        ++m_changes;
    }
    keepResult(seat, now);
    seat.takesLabs = !report.attempt.empty();
    seat.hindrance = report.hindrance;
    const bool isWatched = seat.number == m_watched;
    if (isWatched)
        see(report);
    while (!post.orders.empty() && post.orders.front().number <= report.seen)
        post.orders.pop_front();
    constexpr std::size_t atOnce = 2; // limits the response size; the rest follow in later responses
    const auto end = post.orders.begin() + static_cast<std::ptrdiff_t>(std::min(atOnce, post.orders.size()));
    return Reply{.orders = {post.orders.begin(), end}, .isFrozen = seat.isFrozen, .isWatched = isWatched};
}

/// Once an exercise is completed, later work on it changes neither its time nor its answers.
void Roster::keepResult(Seat& seat, Time now)
{
    const auto& progress = seat.progress;
    const auto known = seat.results.find(progress.lab);
    if (progress.steps == 0 || (known == seat.results.end() && seat.results.size() >= resultsOfSeatMax))
        return;
    if (known == seat.results.end()) {
        const auto begunAt = seat.results.empty() ? seat.joinedAt : now;
        seat.results[progress.lab] = {.progress = progress, .begunAt = begunAt, .workedUntil = now};
        return;
    }
    auto& result = known->second;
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
    if (seat == m_watched)
        return;
    m_watched = seat;
    m_askedInVain = 0;
    m_picture.reset();
    ++m_pictures;
}

/// Tolerates a few reports without a preview: the first one after watching starts has none, and a response may be lost.
void Roster::see(const Report& report)
{
    m_askedInVain = report.picture ? 0 : std::min(m_askedInVain + 1, asksMax);
    if (report.picture)
        m_picture = report.picture;
    ++m_pictures;
}

void Roster::leave(const std::string& ticket, Time now, const std::string& attempt)
{
    const auto known = m_tickets.find(ticket);
    if (known == m_tickets.end() || known->second.isHeldAgainst(attempt))
        return;
    auto& seat = m_seats.at(known->second.seat);
    seat.isHere = false;
    seat.hasLeft = true;
    seat.heardAt = now;
    note(seat, {.at = now, .kind = Note::Kind::Gone, .question = {}, .value = {}});
}

void Roster::send(const std::vector<int>& seats, Order order)
{
    order.number = ++m_lastOrder;
    order.text = boundedText(order.text, textBytesMax);
    for (auto& [ticket, post] : m_tickets) {
        if (std::ranges::find(seats, post.seat) == seats.end())
            continue;
        auto& seat = m_seats.at(post.seat);
        if (order.kind == Order::Kind::Task) { // a new task replaces pending ones
            std::erase_if(post.orders, [](const Order& other) { return other.kind == Order::Kind::Task; });
            seat.taskAt = m_lookedAt;
        }
        post.orders.push_back(order);
        if (post.orders.size() > ordersMax)
            post.orders.pop_front();
        if (order.kind != Order::Kind::Hint)
            continue;
        const auto& lab = seat.progress.lab.empty() ? m_task.lab : seat.progress.lab;
        ++seat.hintsSent[lab];
        note(seat,
            {.at = m_lookedAt, .kind = Note::Kind::HintSent, .value = bounded(order.text, answerBytesMax), .lab = lab});
    }
    ++m_changes;
}

void Roster::freeze(const std::vector<int>& seats, bool isFrozen)
{
    for (const int number : seats)
        if (const auto seat = m_seats.find(number); seat != m_seats.end())
            seat->second.isFrozen = isFrozen;
    ++m_changes;
}

void Roster::freezeAll(bool isFrozen)
{
    m_isFrozen = isFrozen;
    freeze(numbers(), isFrozen);
}

void Roster::setTask(const Task& task)
{
    m_task = task;
    send(numbers(), {.kind = Order::Kind::Task, .text = {}, .task = task});
}

void Roster::remove(int seat)
{
    const auto found = std::ranges::find_if(m_tickets, [seat](const auto& entry) { return entry.second.seat == seat; });
    if (found == m_tickets.end())
        return;
    if (m_removed.size() >= seatsMax)
        m_removed.erase(m_removed.begin());
    m_removed.insert(found->first);
    if (seat == m_watched)
        watch(0);
    m_tickets.erase(found);
    m_seats.erase(seat);
    ++m_changes;
}

std::string Roster::ticketOf(int seat) const
{
    const auto found = std::ranges::find_if(m_tickets, [seat](const auto& entry) { return entry.second.seat == seat; });
    return found == m_tickets.end() ? std::string() : found->first;
}

void Roster::goOnWith(const KeptClass& before)
{
    constexpr std::uint64_t lostMax = 1000; // skips the numbers of commands sent after the last save
    m_lastOrder = before.lastOrder + lostMax;
    for (const auto& [seat, ticket] : before.seats) {
        if (ticket.empty() || m_tickets.contains(ticket) || !m_seats.emplace(seat.number, seat).second)
            continue;
        m_seats.at(seat.number).isHere = false;
        m_tickets[ticket] = {.seat = seat.number, .orders = {}};
        m_lastSeat = std::max(m_lastSeat, seat.number);
    }
    ++m_changes;
}

bool Roster::look(Time now)
{
    m_lookedAt = now;
    const auto before = m_changes;
    for (auto& [number, seat] : m_seats) {
        if (!seat.isHere || now - seat.heardAt < goneAfter)
            continue;
        seat.isHere = false;
        note(seat, {.at = seat.heardAt, .kind = Note::Kind::Gone, .question = {}, .value = {}});
    }
    return m_changes != before;
}

std::vector<int> Roster::numbers() const
{
    std::vector<int> numbers;
    numbers.reserve(m_seats.size());
    for (const auto& [number, seat] : m_seats)
        numbers.push_back(number);
    return numbers;
}

} // namespace halab::classroom
