#pragma once

// Which compose files make up a project, and what they say together.

#include "deploy/sources/compose/service.h"

#include <string>
#include <vector>

namespace halab::deploy::compose {

struct Project {
    std::string folder;
    std::string site; ///< its names count within it
    std::vector<std::string> files; ///< a later one lies over those before it
    Answer isInSwarm = Answer::Unknown; ///< as a script starts it
    std::vector<std::string> guessed = {}; ///< of `files`: nothing says that they are started with the others
};

/// All projects of the user's files. In a folder the usual names come first, with their override file; another file
/// belongs to the same project if it brings services of its own, and is a project of its own if it has the same ones.
/// Files that a script starts together, or that were named together, lie over each other.
std::vector<Project> findProjects(Reading& reading);

/// Its services with all that their files, `extends` and `include` bring.
std::vector<Service> readServices(
    Reading& reading, const Project& project, const Variables& variables, Shared& shared, std::set<std::string>* used);

} // namespace halab::deploy::compose
