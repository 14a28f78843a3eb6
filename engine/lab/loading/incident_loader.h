#pragma once

// Turns a lab with `incidents` into an ordinary exercise of one step, for one incident number. loadExercise() calls
// prepare() before it reads the nodes and the step, and plant() afterwards. docs/on-call.md describes the format.

#include "exercise/exercise.h"
#include "exercise/incident.h"
#include "exercise/lab_files.h"
#include "lab/loading/incident_names.h"

#include <string>
#include <vector>

namespace halab::lab::loading {

/// Returns the IDs of the causes in a lab's folder, in alphabetical order. Most labs have none.
std::vector<std::string> listCauseIds(const Disk& disk, const std::string& labFolder);

class IncidentLoader {
public:
    /// `reading` is that of lab.yaml. Both references must outlive the loader.
    IncidentLoader(Exercise& exercise, Reading& reading);

    /// Selects the cause for Exercise::seed. Renames the nodes in `root`, and merges the complaint into its step.
    Status prepare(const Disk& disk, LabFiles& files, yaml::Node& root);
    /// Adds the oddities, the cause, the past outage, the hints and the solution to the exercise.
    Status plant();

private:
    Status selectCauseFile(const Disk& disk, LabFiles& files);
    /// Returns the entry of `incidents.SECTION` that the cause's `key` names, or an error in the cause's file.
    Result<const yaml::Node*> findEntry(const char* key, const char* section) const;
    std::vector<Action> readActions(const yaml::Node* list, Reading& reading) const;
    void plantOddities();
    void addStageHints(const yaml::Node& causeStage);
    void addHint(MapReader& fields, const char* key);
    void readDebrief(MapReader& cause, Reading& reading);
    void addOutage(std::vector<Action> causeSetup);

    Exercise& m_exercise;
    Reading& m_reading;
    Incident m_incident;
    IncidentNames m_names;
    std::string m_causeFile;
    yaml::Node m_section, m_cause, m_outage;
    int m_hintCost = 0;
};

} // namespace halab::lab::loading
