#pragma once

// The slide that a presentation shows, in a form that the draft of a class can store. PresentationLauncher plans the
// talk again from it, and returns to that slide.

#include "exercise/scene.h"

#include <QCborMap>
#include <QMap>
#include <QString>
#include <QStringList>

namespace halab::app {

using RevealedVotes = QMap<QString, QMap<QString, int>>; ///< The number of votes by question and answer.

/// A card or the demo of a talk's part.
struct TalkPlace {
    static constexpr int demo = -1;

    /// The number of parts from this one to the end. A talk that skips its first parts has the same numbers.
    int partsLeft = 1;
    int card = demo;
};

struct TalkPosition {
    QString trackId = {}; ///< Empty if the talk consists of `labFolders`.
    QStringList labFolders = {};
    QString timing = {};
    TalkPlace place = {};
    lab::Scene scene = {}; ///< In a demo. Only the fields that identify a scene are stored.
    RevealedVotes votes = {}; ///< In that demo.

    QCborMap toCbor() const;
    static TalkPosition fromCbor(const QCborMap& map);
};

} // namespace halab::app
