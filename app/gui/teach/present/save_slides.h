#pragma once

// The two ways to get slides: the window's menu item, and `halab run LAB --slides=FILE`.

#include "cli/commands.h"
#include "common/talk/talk.h"
#include "lab/session.h"

#include <QString>

class QWidget;

namespace halab::app {

struct SlidesJob {
    Talk talk;
    lab::SessionOptions options = {};
    bool hasNotes = false;
};

/// Asks whether to add the notes, and for a file, which is `name`.pdf by default. Then calls saveSlidesTo().
void askToSaveSlides(const QString& name, const SlidesJob& job, QWidget* window);
/// Plays the demos in the background and writes their slides to `path`. A dialog shows the progress and can cancel. A
/// message reports the result.
void saveSlidesTo(const QString& path, const SlidesJob& job, QWidget* window);

/// The part of `halab run --slides` that needs fonts. `arguments` come from requestSlides() in cli/slides_request.h.
/// Returns the exit code.
int writeSlides(const Arguments& arguments);

} // namespace halab::app
