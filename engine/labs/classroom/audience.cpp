#include "classroom/audience.h"

#include "base/gotext.h"
#include "base/i18n.h"
#include "base/text.h"
#include "classroom/messages.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

namespace {

constexpr char seatVoterPrefix[] = "seat ";

PollQuestion limitPollQuestion(PollQuestion question)
{
    question.lab = truncateToLine(question.lab, idBytesMax);
    question.id = truncateToLine(question.id, idBytesMax);
    question.prompt = truncateToLine(question.prompt, textBytesMax);
    question.unit = truncateToLine(question.unit, idBytesMax);
    question.choices.resize(std::min(question.choices.size(), ballotChoicesMax));
    for (auto& choice : question.choices)
        choice.text = truncateToLine(choice.text, ballotChoiceBytesMax);
    question.rightAnswers.resize(std::min(question.rightAnswers.size(), ballotChoicesMax));
    question.reason = truncateToLine(question.reason, textBytesMax);
    return question;
}

/// Returns the answer that `typed` gives to a question about a number, or an error that names the allowed numbers.
Result<std::string> parseNumberVote(const PollQuestion& question, const std::string& typed)
{
    auto number = normalizeVotedNumber(typed);
    const auto value = goParseFloat(number);
    const bool hasRange = question.min < question.max;
    if (value && (!hasRange || (*value >= question.min && *value <= question.max)) &&
        (!question.isWholeNumber || !number.contains('.')))
        return number;
    if (!hasRange)
        return fail(ErrorKind::InvalidInput, I18n::tr("Enter a number."));
    const auto format = [](double end) { return I18n::formatNumber(normalizeVotedNumber(std::to_string(end))); };
    return fail(ErrorKind::InvalidInput,
        formatText(question.isWholeNumber ? I18n::tr("Enter a whole number from %1 to %2.")
                                          : I18n::tr("Enter a number from %1 to %2."),
            {format(std::max(question.min, 0.0)), format(question.max)}));
}

BallotResult makeBallotResult(const AudiencePoll& poll, const std::string& voter)
{
    const auto& question = poll.question;
    BallotResult result{.prompt = question.prompt, .reason = question.reason};
    for (const auto& answer : question.rightAnswers)
        result.rightAnswer += (result.rightAnswer.empty() ? "" : "; ") + question.textOf(answer);
    if (const auto own = poll.answers.find(voter); own != poll.answers.end()) {
        result.ownAnswer = question.textOf(own->second);
        result.isRight = std::ranges::contains(question.rightAnswers, own->second);
    }
    return result;
}

} // namespace

std::string normalizeVotedNumber(std::string text)
{
    constexpr std::size_t lengthMax = 12;
    text = trimSpace(text);
    std::ranges::replace(text, ',', '.');
    if (text.size() > lengthMax || text.find_first_not_of("0123456789.") != std::string::npos ||
        text.find_first_not_of('.') == std::string::npos || std::ranges::count(text, '.') > 1)
        return {};
    if (text.contains('.')) {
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
    const auto text = choices.empty() ? I18n::formatNumber(answer) : answer;
    return unit.empty() ? text : text + ' ' + unit;
}

std::map<std::string, int> AudiencePoll::tally() const
{
    std::map<std::string, int> counts;
    for (const auto& [voter, answer] : answers)
        ++counts[answer];
    return counts;
}

VoteCounts countVotes(const std::vector<AudiencePoll>& polls)
{
    VoteCounts counts;
    for (const auto& poll : polls) {
        counts.total += poll.answers.size();
        for (const auto& [voter, answer] : poll.answers)
            if (!voter.starts_with(seatVoterPrefix))
                counts.phones.insert(voter);
    }
    return counts;
}

std::string Audience::voterOfSeat(int seat) { return seatVoterPrefix + std::to_string(seat); }

std::size_t Audience::knownPhoneCount() const
{
    auto phones = countVotes(m_polls).phones;
    for (const auto& [voter, seenAt] : m_phonesSeenAt)
        phones.insert(voter);
    return phones.size();
}

std::size_t Audience::indexOfPoll(const std::string& key) const
{
    const auto found = std::ranges::find(m_polls, key, [](const AudiencePoll& poll) { return poll.question.key(); });
    return static_cast<std::size_t>(found - m_polls.begin());
}

void Audience::show(AudienceScreen screen)
{
    const auto before = std::exchange(m_ballot,
        {.title = truncateToLine(screen.title, courseBytesMax),
            .lead = truncateToLine(screen.lead, textBytesMax),
            .caption = truncateToLine(screen.caption, textBytesMax),
            .hasTalkEnded = screen.hasTalkEnded});
    m_shownPoll.reset();
    if (screen.question || before.title != m_ballot.title)
        m_answeredPolls.clear();
    if (before.title != m_ballot.title || (screen.isOpen && !before.isOpen))
        m_refusals.clear();
    reveal(screen.answered);
    if (!screen.question)
        return;
    auto question = limitPollQuestion(std::move(*screen.question));
    const auto index = indexOfPoll(question.key());
    if (index >= pollsMax)
        return;
    m_shownPoll = index;
    m_ballot.question = question.key();
    m_ballot.unit = question.unit;
    m_ballot.isOpen = screen.isOpen;
    for (const auto& choice : question.choices)
        m_ballot.choices.push_back(choice.text);
    auto& stored = (index == m_polls.size() ? m_polls.emplace_back() : m_polls[index]).question;
    question.rightAnswers = std::move(stored.rightAnswers); // the results keep them, and no ballot has them yet
    stored = std::move(question);
}

void Audience::reveal(const std::vector<PollQuestion>& answered)
{
    if (!answered.empty())
        m_answeredPolls.clear();
    for (const auto& unlimited : answered) {
        const auto question = limitPollQuestion(unlimited);
        const auto index = indexOfPoll(question.key());
        if (index == m_polls.size()) // it was asked before the audience came in
            continue;
        m_answeredPolls.push_back(index);
        m_polls[index].question.reason = question.reason;
        if (std::exchange(m_polls[index].question.rightAnswers, question.rightAnswers) != question.rightAnswers)
            ++m_revision;
    }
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
    if (vote.answer.empty())
        return;
    const auto refuse = [&](const std::string& reason) {
        if (m_refusals.size() < votesPerPollMax)
            m_refusals[voter] = reason;
    };
    m_refusals.erase(voter);
    const auto* question = openQuestion();
    const bool isRepeated = vote == Vote{m_ballot.question, ballotFor(voter).answer}; // its response may have been lost
    if (!question || vote.question != m_ballot.question)
        return isRepeated ? void() : refuse(I18n::tr("Your last vote came after the close, and does not count."));
    if (question->choices.empty()) {
        const auto number = parseNumberVote(*question, vote.answer);
        return number ? record(voter, *number) : refuse(number.error().message);
    }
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
        return record(voter, parseNumberVote(*question, answer).value_or(std::string()));
    for (const auto& choice : question->choices)
        if (answer == choice.id || answer == choice.text)
            return record(voter, choice.id);
}

Ballot Audience::ballotFor(const std::string& voter) const
{
    auto ballot = m_ballot;
    if (const auto refusal = m_refusals.find(voter); refusal != m_refusals.end())
        ballot.refusal = refusal->second;
    for (const auto index : m_answeredPolls)
        ballot.results.push_back(makeBallotResult(m_polls[index], voter));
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
    m_answeredPolls.clear();
    m_polls = polls;
    ++m_revision;
}

void writeJson(json::Writer& out, const AudiencePoll& poll)
{
    const auto& question = poll.question;
    out.beginObject().field("lab", question.lab).field("id", question.id).field("prompt", question.prompt);
    out.field("whole", question.isWholeNumber).key("right").stringArray(question.rightAnswers);
    out.field("unit", question.unit).key("choices").beginArray();
    for (const auto& choice : question.choices)
        out.beginObject().field("id", choice.id).field("text", choice.text).endObject();
    out.endArray().key("answers").objectOf(poll.answers).endObject();
}

AudiencePoll parseAudiencePoll(const json::Value& value)
{
    PollQuestion question{.lab = value["lab"].text(),
        .id = value["id"].text(),
        .prompt = value["prompt"].text(),
        .unit = value["unit"].text(),
        .isWholeNumber = value["whole"].boolOr(false)};
    for (std::size_t i = 0; i < value["right"].size(); ++i)
        question.rightAnswers.push_back(value["right"].at(i).text());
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
