#pragma once

// Derives the content of a demo's scenes from lab.yaml: from a storyboard, or else from a step's texts and solution.

#include "exercise/exercise.h"
#include "exercise/scene.h"
#include "lab/evidence/evidence.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

/// The length in bytes up to which a text fits below a picture. A longer one gets a scene of its own.
inline constexpr std::size_t captionBytesMax = 200;

/// Gives `scene` the texts and the view of `script`. A file's changes are those since `nodesBefore`.
void applySceneScript(
    Scene& scene, const SceneScript& script, const std::vector<NodeSpec>& nodesBefore, const Evidence& evidence);
/// Returns the scene that announces the actions of the step's solution, or std::nullopt if it has none to tell.
std::optional<Scene> makeAnnouncement(const Step& step, const Evidence& evidence);
/// Returns a text for students without its sentences that name an action, which an audience cannot follow.
std::string fillForAudience(const std::string& text, const Evidence& evidence);
/// Returns the caption that the storyboards have after `script`, or an empty string if a default scene follows.
std::string findNextCaption(const SceneScript& script, const Evidence& evidence);

} // namespace halab::lab
