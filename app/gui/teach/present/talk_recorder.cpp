#include "gui/teach/present/talk_recorder.h"

#include "gui/teach/present/card_frame.h"

#include <utility>

namespace halab::app {

TalkRecorder::TalkRecorder(Talk talk, lab::SessionOptions options)
    : m_talk(std::move(talk))
    , m_options(std::move(options))
{
}

bool TalkRecorder::advance()
{
    if (!m_slides || m_part == m_talk.parts.size())
        return false;
    const auto& part = m_talk.parts[m_part];
    auto status = advancePart(part);
    if (status)
        return true;
    if (m_talk.parts.size() > 1)
        status.error().message = part.title + ": " + status.error().message;
    m_slides = std::unexpected(status.error());
    m_demo.reset();
    return false;
}

Status TalkRecorder::advancePart(const TalkPart& part)
{
    if (m_demo) {
        if (m_demo->advance())
            return {};
        const auto frames = std::exchange(m_demo, nullptr)->frames();
        m_hasDemoFailed = !frames;
        HALAB_TRY(frames);
        for (const auto& frame : *frames)
            m_slides->append({.frame = frame, .part = m_part});
        ++m_part;
        return {};
    }
    for (const auto& card : part.cards)
        m_slides->append({.frame = makeCardFrame(card), .part = m_part});
    if (part.labFolder.empty()) {
        ++m_part;
        return {};
    }
    m_options.labFolder = part.labFolder;
    m_options.timing = part.timing;
    m_demo = std::make_unique<SlideRecorder>();
    return m_demo->open(m_options);
}

double TalkRecorder::progress() const
{
    return (double(m_part) + (m_demo ? m_demo->progress() : 0)) / double(m_talk.parts.size());
}

} // namespace halab::app
