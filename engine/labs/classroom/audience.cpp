#include "classroom/audience.h"

#include "classroom/messages.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

namespace {

PollQuestion limitPollQuestion(PollQuestion question)
{
    question.lab = truncateToLine(question.lab, idBytesMax);
    question.id = truncateToLine(question.id, idBytesMax);
    question.prompt = truncateToLine(question.prompt, textBytesMax);
    question.unit = truncateToLine(question.unit, idBytesMax);
    question.choices.resize(std::min(question.choices.size(), ballotChoicesMax));
    for (auto& choice : question.choices)
        choice.text = truncateToLine(choice.text, ballotChoiceBytesMax);
    return question;
}

} // namespace

std::string normalizeVotedNumber(std::string text)
{
    constexpr std::size_t lengthMax = 12;
    std::ranges::replace(text, ',', '.');
    if (text.size() > lengthMax || text.find_first_not_of("0123456789.") != std::string::npos ||
        text.find_first_not_of('.') == std::string::npos || std::ranges::count(text, '.') > 1)
        return {};
    if (text.find('.') != std::string::npos) {
        text.erase(text.find_last_not_of('0') + 1);
        if (text.ends_with('.'))
            text.pop_back();
    }
    text.erase(0, text.find_first_not_of('0'));
    return text.empty() || text.starts_with('.') ? '0' + text : text;
}

std::string PollQuestion::textOf(const std::string& answer) const
{
    const auto choice = std::ranges::find(choices, answer, &Choice::id);
    if (choice != choices.end())
        return choice->text;
    return unit.empty() ? answer : answer + ' ' + unit;
}

std::map<std::string, int> AudiencePoll::tally() const
{
    std::map<std::string, int> counts;
    for (const auto& [voter, answer] : answers)
        ++counts[answer];
    return counts;
}

std::string Audience::voterOfSeat(int seat) { return "seat " + std::to_string(seat); }

void Audience::show(AudienceScreen screen)
{
    m_ballot = {.title = truncateToLine(screen.title, courseBytesMax),
        .lead = truncateToLine(screen.lead, textBytesMax),
        .caption = truncateToLine(screen.caption, textBytesMax)};
    m_shownPoll.reset();
    if (!screen.question)
        return;
    auto question = limitPollQuestion(std::move(*screen.question));
    const auto known =
        std::ranges::find(m_polls, question.key(), [](const AudiencePoll& poll) { return poll.question.key(); });
    if (known == m_polls.end() && m_polls.size() >= pollsMax)
        return;
    m_shownPoll = static_cast<std::size_t>(known - m_polls.begin());
    m_ballot.question = question.key();
    m_ballot.unit = question.unit;
    m_ballot.isOpen = screen.isOpen;
    for (const auto& choice : question.choices)
        m_ballot.choices.push_back(choice.text);
    (known == m_polls.end() ? m_polls.emplace_back() : *known).question = std::move(question);
}

const PollQuestion* Audience::openQuestion() const { return m_ballot.isOpen ? &shownPoll()->question : nullptr; }

Status Audience::admitPhone(const std::string& voter, Time now)
{
    constexpr std::size_t digitsMin = 16, digitsMax = 64;
    if (voter.size() < digitsMin || voter.size() > digitsMax ||
        voter.find_first_not_of("0123456789abcdef") != std::string::npos)
        return fail(ErrorKind::InvalidInput, "the voter's ID is missing or invalid");
    if (m_phonesSeenAt.size() >= phonesMax && !hasPhone(voter))
        return fail(ErrorKind::Limit, "the audience is full (limit: " + std::to_string(phonesMax) + " phones)");
    m_phonesSeenAt[voter] = now;
    return {};
}

void Audience::forgetAbsentVoters(Time now)
{
    for (auto* seenAt : {&m_phonesSeenAt, &m_seatsSeenAt})
        std::erase_if(*seenAt, [now](const auto& entry) { return now - entry.second >= forgetAfter; });
}

void Audience::record(const std::string& voter, const std::string& answer)
{
    auto& answers = m_polls.at(*m_shownPoll).answers;
    if (answer.empty() || (answers.size() >= votesPerPollMax && !answers.contains(voter)))
        return;
    if (std::exchange(answers[voter], answer) != answer)
        ++m_revision;
}

void Audience::cast(const std::string& voter, const Vote& vote)
{
    const auto* question = openQuestion();
    if (!question || vote.question != m_ballot.question)
        return;
    if (question->choices.empty())
        return record(voter, normalizeVotedNumber(vote.answer));
    for (std::size_t i = 0; i < question->choices.size(); ++i)
        if (vote.answer == std::to_string(i))
            record(voter, question->choices[i].id);
}

void Audience::presume(const std::string& voter, const std::string& answer)
{
    const auto* question = openQuestion();
    if (!question || shownPoll()->answers.contains(voter))
        return;
    if (question->choices.empty())
        return record(voter, normalizeVotedNumber(answer));
    for (const auto& choice : question->choices)
        if (answer == choice.id || answer == choice.text)
            return record(voter, choice.id);
}

Ballot Audience::ballotFor(const std::string& voter) const
{
    auto ballot = m_ballot;
    const auto* poll = shownPoll();
    if (!poll || !poll->answers.contains(voter))
        return ballot;
    const auto& answer = poll->answers.at(voter);
    const auto& choices = poll->question.choices;
    if (choices.empty())
        ballot.answer = answer;
    else if (const auto choice = std::ranges::find(choices, answer, &PollQuestion::Choice::id); choice != choices.end())
        ballot.answer = std::to_string(choice - choices.begin());
    return ballot;
}

std::size_t Audience::size() const
{
    auto count = m_phonesSeenAt.size() + m_seatsSeenAt.size();
    if (const auto* poll = shownPoll())
        for (const auto& [voter, answer] : poll->answers)
            count += static_cast<std::size_t>(!hasPhone(voter) && !m_seatsSeenAt.contains(voter));
    return count;
}

bool Audience::hasVotes() const
{
    return std::ranges::any_of(m_polls, [](const AudiencePoll& poll) { return !poll.answers.empty(); });
}

void Audience::restore(const std::vector<AudiencePoll>& polls)
{
    show({});
    m_polls = polls;
    ++m_revision;
}

void writeJson(json::Writer& out, const AudiencePoll& poll)
{
    const auto& question = poll.question;
    out.beginObject().field("lab", question.lab).field("id", question.id).field("prompt", question.prompt);
    out.field("unit", question.unit).key("choices").beginArray();
    for (const auto& choice : question.choices)
        out.beginObject().field("id", choice.id).field("text", choice.text).endObject();
    out.endArray().key("answers").beginObject();
    for (const auto& [voter, answer] : poll.answers)
        out.field(voter, answer);
    out.endObject().endObject();
}

AudiencePoll parseAudiencePoll(const json::Value& value)
{
    PollQuestion question{.lab = value["lab"].text(),
        .id = value["id"].text(),
        .prompt = value["prompt"].text(),
        .unit = value["unit"].text()};
    const auto& choices = value["choices"];
    for (std::size_t i = 0; i < choices.size(); ++i)
        question.choices.push_back({.id = choices.at(i)["id"].text(), .text = choices.at(i)["text"].text()});
    AudiencePoll poll{.question = limitPollQuestion(std::move(question))};
    if (const auto* answers = value["answers"].object())
        for (const auto& [voter, answer] : *answers)
            if (poll.answers.size() < Audience::votesPerPollMax)
                poll.answers[voter] = answer.text();
    return poll;
}

} // namespace halab::classroom
