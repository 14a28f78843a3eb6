#pragma once

#include "common/talk/talk.h"
#include "gui/teach/present/slides.h"

#include <memory>

namespace halab::app {

struct Slide {
    SceneFrame frame;
    std::size_t part = 0; ///< An index into Talk::parts.
};

/// Plays the demos of a talk one after the other, and collects all its slides. It needs no display, and may run on any
/// one thread.
class TalkRecorder {
public:
    /// Each part replaces the folder and the timing in `options`.
    TalkRecorder(Talk talk, lab::SessionOptions options);

    /// Does a little work. Returns false once the talk has ended or failed.
    bool advance();
    double progress() const; ///< From 0 to 1.
    /// Returns all slides once the talk has ended, or why it has failed.
    const Result<QList<Slide>>& slides() const { return m_slides; }
    /// Returns true if a lab could be opened, but its demo has failed.
    bool hasDemoFailed() const { return m_hasDemoFailed; }

private:
    Status advancePart(const TalkPart& part);

    Talk m_talk;
    lab::SessionOptions m_options;
    std::size_t m_part = 0;
    std::unique_ptr<SlideRecorder> m_demo; ///< Of the current part; nullptr before it begins.
    Result<QList<Slide>> m_slides;
    bool m_hasDemoFailed = false;
};

} // namespace halab::app
