#pragma once

// The parts of the loader (loader.h), one a section of the file. Each complains into the
// Reading and goes on, so that an author sees every mistake at once.

#include "exercise/exercise.h"
#include "exercise/lab_files.h"
#include "exercise/map_reader.h"

namespace halab::lab::loading {

// timings and topology (load_topology.cpp)
void timings(const yaml::Node& node, Exercise& out, Reading& reading);
void validateNodeName(const std::string& name, const yaml::Node& where, Reading& reading);
void topology(const yaml::Node& root, LabFiles& files, Exercise& out, Reading& reading);

// predicates/table.cpp. `fields` is the map that holds the predicate's key among others.
/// Takes the one predicate key that is there; complains when there is none (then it is null) or more than one.
PredicatePtr predicate(MapReader& fields, Reading& reading);
/// A map with nothing but a predicate.
PredicatePtr predicateAlone(const yaml::Node& node, Reading& reading);
// predicates/event.cpp
void eventPattern(const yaml::Node& outer, EventPattern& out, Reading& reading);
// predicates/drill.cpp
void drillAction(const yaml::Node& node, Action& out, Reading& reading);

/// load_actions.cpp
void actions(const yaml::Node& list, std::vector<Action>& out, Reading& reading);
/// Parses the `args` of `args.set`. Each flag has a value, a list of values, or null to remove the flag.
void readFlagChanges(const yaml::Node& args, FlagValues& out, Reading& reading);

// load_forks.cpp
void forks(const yaml::Node& list, Exercise& out, Reading& reading);
Slider slider(const yaml::Node& node, Reading& reading);
/// Once the nodes and the steps are known: its setting is one that its nodes can have.
void settleSlider(const yaml::Node& where, Slider& slider, const Exercise& exercise, Reading& reading);

// load_steps.cpp
void checks(const yaml::Node& list, const std::string& what, std::vector<Check>& out, Reading& reading);
void steps(const yaml::Node& list, std::vector<Step>& out, Reading& reading);
/// load_rounds.cpp: “rounds” of a step, with its checks, which are written out for each of them.
void rounds(const yaml::Node& node, const yaml::Node* checkList, Step& out, Reading& reading);
/// load_challenge.cpp: the keys that only a step of the kind “challenge” has.
void challenge(MapReader& fields, Step& out, Reading& reading);
/// The key “picture” of a step or of the exercise; none if it is not there.
std::optional<TopologyDisplayOptions> picture(MapReader& fields, Reading& reading);
void narration(const yaml::Node& list, std::vector<Narration>& out, Reading& reading);
StepChart readChart(const yaml::Node& node, Reading& reading);
void readCharts(const yaml::Node& list, std::vector<StepChart>& out, Reading& reading);
/// These read the key `demo` of the lab, of a step, and of a line of narration or a pause.
void readLabDemo(MapReader& lab, Exercise& out, Reading& reading);
void readStepDemo(MapReader& step, Step& out, Reading& reading);
std::optional<std::string> readDemoCaption(MapReader& line, Reading& reading);

/// load_reveal.cpp: sets StepStage::calm and StepStage::button of all steps from the top-level key `reveal`. Call it
/// after the nodes and the steps have been read.
void readReveal(MapReader& fields, Exercise& out, Reading& reading);

// load_storyboard.cpp
Storyboard readStoryboard(const yaml::Node& list, Reading& reading);
/// Returns the value of the key `show`, or std::nullopt if it is absent.
std::optional<SceneSubject> readSceneSubject(MapReader& fields);
/// Validates the names in all storyboards. Requires that the rest of the lab was read without an error.
void validateStoryboards(const yaml::Node& root, const Exercise& exercise, Reading& reading);

// cross_references.cpp: what only shows when all has been read. After other complaints it looks at names and points
// alone.
void checkReferences(const yaml::Node& root, const Exercise& exercise, Reading& reading);
/// Validates the placeholders in Reading::actionTexts.
void checkActionTexts(const Exercise& exercise, Reading& reading);
/// Validates actions that run before the first step, and were read from `list`.
void checkSetupActions(
    const std::vector<Action>& actions, const yaml::Node& list, const Exercise& exercise, Reading& reading);

/// The node of a named element of a list of maps (key "id"), for positions; the list itself if there is none. Checks of
/// rounds have numbers behind the name that they are written under.
const yaml::Node& byId(const yaml::Node& list, const std::string& id);

} // namespace halab::lab::loading
