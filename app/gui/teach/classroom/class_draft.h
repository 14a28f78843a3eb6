#pragma once

// The content of an open class's draft. ClassHost writes it, and Teaching offers to continue the classes that no window
// hosts.

#include "classroom/saved_class.h"
#include "common/drafts/draft_file.h"
#include "host/address.h"

#include <QCborMap>
#include <QStringList>

#include <memory>
#include <optional>
#include <string>

namespace halab::app {

/// What the window needs to continue a class, besides its seats and votes.
struct ClassContext {
    std::optional<SocketAddress> address = {};
    QStringList labFolders = {}; ///< Of the labs that the class has used, and that the start page does not list.
    QCborMap talkPosition = {}; ///< See talk_position.h. Empty if no talk is under way.

    bool operator==(const ClassContext&) const = default;
};

/// Returns the record for a DraftFile. `json` is the result of classroom::serializeClass().
QCborMap makeClassRecord(const std::string& json, const ClassContext& context);

/// A class whose window has ended before the teacher closed the class.
struct InterruptedClass {
    classroom::SavedClass saved;
    ClassContext context;
    std::shared_ptr<DraftFile> draft;

    /// Returns the newest one, or std::nullopt if there is none.
    static std::optional<InterruptedClass> find();
    /// Returns when it was last changed, for display.
    QString timeText() const;
    /// Returns the numbers of its students, phones and votes, for display.
    QString countsText() const;
};

} // namespace halab::app
