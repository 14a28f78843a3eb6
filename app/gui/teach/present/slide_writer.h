#pragma once

#include "gui/kit/theme/theme.h"
#include "gui/teach/present/lesson_notes.h"
#include "gui/teach/present/talk_recorder.h"

#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>

#include <memory>

namespace halab::app {

class SceneView;

/// Draws the slides of a talk into a PDF, page by page. Use it on the GUI thread. The application has
/// the projector's light colours while it exists.
class SlideWriter {
public:
    /// With `hasNotes`, each page is taller, and has the speaker's notes below the slide.
    SlideWriter(Talk talk, QList<Slide> slides, bool hasNotes);
    ~SlideWriter();

    /// Draws the next page. Returns false if there was none left.
    bool advance();
    double progress() const { return double(m_page) / double(m_slides.size()); }
    qsizetype pageCount() const { return m_slides.size(); }
    /// Returns the characters of the pages so far that no font can print ("U+738B …"), or an empty string.
    QString unprintable() const;
    /// Ends the document and returns it.
    QByteArray finish();

private:
    void beginPage(const QSizeF& size);

    Talk m_talk;
    QList<Slide> m_slides;
    bool m_hasNotes;
    Theme::Mode m_userTheme;
    std::unique_ptr<SceneView> m_view;
    QBuffer m_buffer;
    QPdfWriter m_pdf{&m_buffer};
    QPainter m_painter;
    qsizetype m_page = 0;
    LessonNotes m_notes; ///< Of the current part.
    QString m_paintedText;
};

} // namespace halab::app
