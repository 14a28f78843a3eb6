#pragma once

// The people who follow a presentation, on a phone or at a seat, and their votes. The Roster owns it, and passes in the
// time.

#include "base/result.h"
#include "base/time.h"
#include "classroom/ballot.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace halab::classroom {

struct PollQuestion {
    struct Choice {
        std::string id, text;
    };

    std::string lab = {}, id = {};
    std::string prompt = {};
    std::vector<Choice> choices = {}; ///< Empty if the answer is a number.
    std::string unit = {};
    double min = 0, max = 0; ///< The range of a number. It is open if both are equal.
    bool isWholeNumber = false;
    /// The IDs of the right choices, or the true number. Empty until the presentation has revealed them.
    std::vector<std::string> rightAnswers = {};
    std::string reason = {}; ///< Why these are right.

    std::string key() const { return lab + '/' + id; }
    /// Returns the text of the choice with the ID `answer`, or else the number with its unit.
    std::string textOf(const std::string& answer) const;
};

/// A question of a demo with the votes on it.
struct AudiencePoll {
    PollQuestion question;
    std::unordered_map<std::string, std::string> answers = {}; ///< A choice's ID or a number, by voter.

    /// Returns how many voters gave each answer.
    std::map<std::string, int> tally() const;
};

struct VoteCounts {
    std::size_t total = 0;
    std::set<std::string> phones = {}; ///< The voter IDs of the phones that have voted.
};
VoteCounts countVotes(const std::vector<AudiencePoll>& polls);

/// What the presenter shows, as plain text.
struct AudienceScreen {
    std::string title = {}, lead = {}, caption = {};
    std::optional<PollQuestion> question = {};
    bool isOpen = false; ///< The question accepts votes.
    std::vector<PollQuestion> answered = {}; ///< The questions whose right answers this screen reveals.
    bool hasTalkEnded = false;
};

class Audience {
public:
    static constexpr std::size_t phonesMax = 600, pollsMax = 300;
    /// Leaves room for all seats, and for phones that have voted and left.
    static constexpr std::size_t votesPerPollMax = 2 * phonesMax;
    /// A phone with a locked screen sends nothing, but its owner is still in the room.
    static constexpr std::chrono::minutes forgetAfter{5};

    /// Returns the voter ID of a seat. No phone can have it.
    static std::string voterOfSeat(int seat);

    /// Replaces what the audience sees. A question that was asked before keeps its votes. Revealed answers stay on
    /// the phones until the next question or title.
    void show(AudienceScreen screen);
    /// Returns the question that accepts votes, or nullptr.
    const PollQuestion* openQuestion() const;

    /// Counts a phone as present. Fails with InvalidInput unless `voter` has 16 to 64 hexadecimal digits, and with
    /// Limit if phonesMax others are present.
    Status admitPhone(const std::string& voter, Time now);
    void admitSeat(int seat, Time now) { m_seatsSeenAt[voterOfSeat(seat)] = now; }
    bool hasPhone(const std::string& voter) const { return m_phonesSeenAt.contains(voter); }
    std::size_t phoneCount() const { return m_phonesSeenAt.size(); }
    /// Returns the number of phones that are present, or have voted on any question.
    std::size_t knownPhoneCount() const;
    void forgetAbsentVoters(Time now);

    /// Records the vote, in place of an earlier one. Unless it is a valid answer to the open question, the
    /// voter's ballot says why it does not count.
    void cast(const std::string& voter, const Vote& vote);
    /// Records an answer from a student's own lab for the open question, unless the student has voted.
    void presume(const std::string& voter, const std::string& answer);
    Ballot ballotFor(const std::string& voter) const;

    /// Returns the number of voters who are present, or have voted on the question that is shown.
    std::size_t size() const;
    /// Returns the polls in the order in which they were first asked. Some may have no votes.
    const std::vector<AudiencePoll>& polls() const { return m_polls; }
    /// Returns the poll of the question that is shown, or nullptr.
    const AudiencePoll* shownPoll() const { return m_shownPoll ? &m_polls[*m_shownPoll] : nullptr; }
    bool hasVotes() const;
    /// Restores the polls of a saved class. Call it before show().
    void restore(const std::vector<AudiencePoll>& polls);
    /// Returns a counter that increases with each new or changed vote.
    std::uint64_t revision() const { return m_revision; }

private:
    void record(const std::string& voter, const std::string& answer);
    std::size_t indexOfPoll(const std::string& key) const; ///< Returns the number of polls for an unknown key.
    void reveal(const std::vector<PollQuestion>& answered);

    Ballot m_ballot; ///< Without an answer.
    std::vector<AudiencePoll> m_polls;
    std::optional<std::size_t> m_shownPoll;
    std::vector<std::size_t> m_answeredPolls; ///< Those whose results the phones show.
    std::unordered_map<std::string, std::string> m_refusals; ///< By voter, since a vote was last opened.
    std::unordered_map<std::string, Time> m_phonesSeenAt, m_seatsSeenAt;
    std::uint64_t m_revision = 0;
};

/// Returns a number that a voter has typed in one spelling, such as "1.5" for "01,50". Returns an empty string if it is
/// not a number of at most 12 characters without a sign.
std::string normalizeVotedNumber(std::string text);

void writeJson(json::Writer& out, const AudiencePoll& poll);
AudiencePoll parseAudiencePoll(const json::Value& value);

} // namespace halab::classroom
