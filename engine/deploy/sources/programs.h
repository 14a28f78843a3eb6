#pragma once

// What images and command lines say about the two programs, wherever they are written down.

#include "deploy/deployment.h"

#include <optional>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// What runs there: by the image's own name ("quay.io/prometheus/prometheus:v3.5.0"), by the program that the command
/// starts with, or by flags that only one of the two has.
Kind kindOf(std::string_view image, const std::vector<Text>& arguments);

/// Of the tag "v3.5.0", "2.53" or "v0.28.1-distroless"; none for "latest", "v3" and the like.
std::optional<Version> versionOfImage(std::string_view image);

/// "--a=b", "--a b", "-a=b" and "--switch" (whose value is empty), as both programs take them. A flag whose name is not
/// known is left out; the caller says so in `Server::areFlagsKnown`, see areAllKnown().
std::vector<Flag> readFlags(const std::vector<Text>& arguments);

/// Whether the program itself gets the flags of a command. A command of flags alone is given to what the image starts.
/// A wrapper ("/start.sh --x") may add flags and leave out others.
bool startsProgram(const std::vector<Text>& command);

/// The projects' own images. What others with the same name were given, nobody knows.
bool isOfficial(std::string_view image);

/// Images that start the program as it is: the projects' own, copies of them, and those of some distributors.
bool startsPlainly(std::string_view image);

/// Records why the flags of a container may be others than those that were read. `hasProgram`: its command says what is
/// started.
void noteStart(Server& server, bool hasProgram);

/// Records a release that is not known or only likely, and forgets the tag of an own image that cannot be one.
void noteRelease(Server& server);

/// False if an argument as a whole may stand for anything: "$EXTRA_ARGS".
bool areAllKnown(const std::vector<Text>& arguments);

} // namespace halab::deploy
