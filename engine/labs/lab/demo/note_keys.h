#pragma once

// The IDs under which a teacher's speaker notes are stored. They contain no displayed text, so a note survives a
// rewording and a change of language. They are part of a stored format (docs/teaching-reference.md).

#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::lab {

inline constexpr char openingNoteKey[] = "opening", summaryNoteKey[] = "summary",
                      interruptionNoteKey[] = "interruption";

std::string stepNoteKey(const std::string& stepId);
std::string checkNoteKey(const std::string& checkId);
std::string roundNoteKey(const std::string& stepId, const std::string& roundName);
/// Returns the key of a storyboard's scene. `stepId` is empty for the opening.
std::string sceneNoteKey(const std::string& stepId, const std::string& sceneId);
std::string changeNoteKey(const std::string& stepId);
std::string chartNoteKey(const std::string& stepId, std::size_t index);
/// Returns a key made of the event that triggers `pause`, which must be an element of `step.pauses`.
std::string pauseNoteKey(const Step& step, const Pause& pause);
/// Returns a key made of the event that triggers `line`, which must be an element of `exercise.narration`.
std::string narrationNoteKey(const Exercise& exercise, const Narration& line);

/// A part of an exercise that can have a note.
struct NoteSubject {
    std::string key;
    std::string title; ///< As written in lab.yaml.
};
std::vector<NoteSubject> listNoteSubjects(const Exercise& exercise);

} // namespace halab::lab
