#pragma once

// The board of a lab with incidents: one tile for each case, with the student's results. The window and the terminal
// draw it.

#include <QString>

#include <string>
#include <vector>

namespace halab::app {

struct IncidentTile {
    std::size_t caseIndex = 0; ///< Its place in IncidentCatalog::cases.
    std::string title, story;
    std::string share; ///< Such as "Solved variants: 1 of 4".
    std::vector<std::string> results; ///< One for each solved variant, such as "Wrong port: 4 min, 1 hint".

    bool isSolved() const { return !results.empty(); }
};

struct IncidentBoard {
    struct Level {
        std::string heading; ///< Its title. May be empty.
        std::vector<IncidentTile> tiles;
    };

    std::string heading; ///< Such as "9 of 15 solved".
    std::vector<Level> levels;
};

/// Returns the board of the lab whose progress has the key `labId`. It has no levels if the lab cannot be read.
IncidentBoard loadIncidentBoard(const std::string& labFolder, const QString& labId);

} // namespace halab::app
