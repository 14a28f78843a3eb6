#pragma once

// The board of a lab with incidents: one tile for each cause, with the student's result. The window and the terminal
// draw it.

#include <QString>

#include <string>
#include <vector>

namespace halab::app {

struct IncidentTile {
    std::string causeId;
    std::string title; ///< The name of a solved cause, or else only its complaint.
    std::string result; ///< Such as "4 min, 1 hint". Empty until the cause is solved.

    bool isSolved() const { return !result.empty(); }
};

struct IncidentBoard {
    struct Level {
        std::string heading; ///< Its title and how many of its causes are solved.
        std::vector<IncidentTile> tiles; ///< In a fixed order that says nothing about the causes.
    };

    std::string heading; ///< Such as "9 of 51 solved".
    std::vector<Level> levels;
};

/// Returns the board of the lab whose progress has the key `labId`. It has no levels if the lab cannot be read.
IncidentBoard loadIncidentBoard(const std::string& labFolder, const QString& labId);

} // namespace halab::app
