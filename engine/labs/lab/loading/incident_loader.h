#pragma once

// Turns a lab with `incidents` into an ordinary exercise of one step, for one incident number. loadExercise() calls
// prepare() before it reads the nodes and the step, and plant() afterwards. docs/lab-format.md describes the format.

#include "exercise/exercise.h"
#include "exercise/incident.h"
#include "exercise/lab_files.h"
#include "lab/loading/incident_catalog.h"
#include "lab/loading/incident_names.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::lab::loading {

class IncidentLoader {
public:
    /// `reading` is that of lab.yaml. Both references must outlive the loader.
    IncidentLoader(Exercise& exercise, Reading& reading);

    /// Selects the cause for Exercise::seed. Renames the nodes in `root`, and merges the cause's variant, complaint and
    /// questions into it.
    Status prepare(const Disk& disk, LabFiles& files, yaml::Node& root);
    /// Adds the oddities, the faults, the past outage, the hints and the solution to the exercise.
    Status plant();

private:
    void readSection(const yaml::Node& root);
    Status selectCauseFile(const Disk& disk, LabFiles& files);
    Status readFaultFiles(LabFiles& files);
    /// Returns the entry of `incidents.SECTION` that `key` of `file` names, or an error in that file.
    Result<const yaml::Node*> findEntry(const CauseFile& file, const char* key, const char* section) const;
    Status readCase();
    Status mergeVariant(yaml::Node& root);
    Status mergeComplaint(yaml::Node& step);
    void mergeQuestions(yaml::Node& step);

    /// Calls `read` with the fields of `file`, and returns its complaints as an error in that file.
    Status readCauseFile(const CauseFile& file, const std::function<void(MapReader&, Reading&)>& read);
    std::vector<Action> readActions(const yaml::Node* list, Reading& reading) const;
    void plantVariant();
    void plantOddities();
    Status plantFault(const CauseFile& file, std::vector<Action>& setup);
    void readChange(MapReader& fields);
    void readSelection(MapReader& fields) const;
    void readAnswers(MapReader& fields, Reading& reading);
    void addStageHints(const yaml::Node& causeStage, IncidentFault& fault);
    void addHint(MapReader& fields, const char* key);
    void addOutage(std::vector<Action> causeSetup);
    void addSolution();

    Exercise& m_exercise;
    Reading& m_reading;
    Incident m_incident;
    IncidentNames m_names;
    IncidentNames m_causeNames; ///< m_names, and the servers as this incident swaps them.
    CauseFile m_cause;
    std::vector<CauseFile> m_faults; ///< The files that `faults` of the cause names, or else the cause itself.
    yaml::Node m_section, m_case, m_variant, m_outage;
    int m_hintCost = 0, m_levelCount = 1;
};

} // namespace halab::lab::loading
