#pragma once

// What an exercise asks the student.

#include "exercise/choice_place.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Where the truth about a prediction comes from, once it is known.
struct LaterTruth {
    enum class Kind {
        None,
        Time, ///< how many seconds after its step's anchor the check found what it asks for
        Count, ///< how often what the checks ask for has happened
        Apart, ///< how many seconds lie between the first and the last that the check has counted
        Choice, ///< the choice that is true if the check passes
    };
    Kind kind = Kind::None;
    std::vector<std::string> checks;
    std::string choice;
};

struct Question {
    std::string id, ask;
    std::vector<std::string> choices; ///< their ids, or their texts where they have none; empty: a number
    std::vector<std::string> right; ///< accepted choices
    double min = 0, max = 0; ///< of a number
    std::map<std::string, std::string> wrong; ///< choice → what to say to it
    LaterTruth truth = {};
    bool wantsAll = false; ///< every right choice has to be given, each by itself
    std::map<std::string, ChoicePlace> places = {}; ///< by choice
    std::map<std::string, std::string> texts = {}; ///< of the choices with an id
    std::map<std::string, std::string> was = {}; ///< texts by which older runs name a choice → its id

    /// What a reader sees of a choice, in the exercise's own language.
    const std::string& textOf(const std::string& choice) const;
    /// The choice that somebody means who gives its id, its text, or the text of an older release.
    std::string choiceFor(const std::string& said) const;
};

} // namespace halab::lab
