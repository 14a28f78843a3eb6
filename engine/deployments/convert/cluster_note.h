#pragma once

// Notes on how a lab differs from the deployment that it was made from, and on the faults that it keeps.

#include <string>
#include <utility>
#include <vector>

namespace halab::convert {

struct ClusterNote {
    enum class Kind {
        General,
        Unread, ///< A part of the deployment could not be read, so the lab lacks it.
        Broken, ///< Like Unread, for a file that is there but cannot be opened or parsed.
        OtherDeployment, ///< The files describe another deployment too, which was not read. The text has its command.
        OmittedFlag, ///< A flag that decides how alerts are sent or deduplicated was left out.
        GuessedTarget, ///< A scrape target was taken for a server on a guess.
        AcceptingMock, ///< `node` replaces a receiver, and accepts every notification.
    };

    /// Implicit, because most notes are general.
    ClusterNote(std::string sentence, Kind noteKind = Kind::General, std::string subject = {})
        : text(std::move(sentence))
        , kind(noteKind)
        , node(std::move(subject))
    {
    }

    bool isAboutUnreadInput() const
    {
        return kind == Kind::Unread || kind == Kind::Broken || kind == Kind::OtherDeployment;
    }

    std::string text; ///< For display only.
    Kind kind;
    std::string node;
    std::string missingInput; ///< For a guess: the file that would make it unnecessary, if it has a name.
};

using ClusterNotes = std::vector<ClusterNote>;

inline std::vector<std::string> textsOf(const ClusterNotes& notes)
{
    std::vector<std::string> out;
    out.reserve(notes.size());
    for (const ClusterNote& note : notes)
        out.push_back(note.text);
    return out;
}

} // namespace halab::convert
