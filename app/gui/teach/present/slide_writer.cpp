#include "gui/teach/present/slide_writer.h"

#include "common/plain_text.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/text/text_probe.h"
#include "gui/learn/report/print_style.h"
#include "gui/teach/present/scene_view.h"

#include <QTextDocument>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// In pixels of SceneView::referenceSize. Longer notes make their page taller.
constexpr int slideNotesFontPixels = 22, slideNotesMargin = 36, slideNotesHeightMin = 280;

void layOutSlideNotes(QTextDocument& document, const QString& markdown)
{
    auto font = Theme::font();
    font.setPixelSize(slideNotesFontPixels);
    document.setDefaultFont(font);
    setTrustedHtml(document, labTextAsHtml(markdown.toStdString()));
    document.setDocumentMargin(slideNotesMargin);
    document.setTextWidth(SceneView::referenceSize.width());
}

} // namespace

SlideWriter::SlideWriter(Talk talk, QList<Slide> slides, bool hasNotes)
    : m_talk(std::move(talk))
    , m_slides(std::move(slides))
    , m_hasNotes(hasNotes)
    , m_userTheme(Theme::instance().mode())
{
    Theme::instance().apply(Theme::Mode::Projector);
    m_view = std::make_unique<SceneView>();
    m_view->setAttribute(Qt::WA_DontShowOnScreen);
    m_view->resize(SceneView::referenceSize);
    m_view->show();
    m_buffer.open(QIODevice::WriteOnly);
    configurePdfWriter(m_pdf, sanitizeLine(m_talk.title));
    m_pdf.setResolution(m_view->logicalDpiX()); // so that fonts in points have the size that the layout assumed
}

SlideWriter::~SlideWriter()
{
    m_view.reset();
    Theme::instance().apply(m_userTheme);
}

void SlideWriter::beginPage(const QSizeF& size)
{
    m_pdf.setPageSize(QPageSize(size / m_pdf.resolution(), QPageSize::Inch, {}, QPageSize::ExactMatch));
    m_pdf.setPageMargins({});
    if (m_painter.isActive())
        m_pdf.newPage();
    else
        m_painter.begin(&m_pdf);
}

bool SlideWriter::advance()
{
    if (m_page == m_slides.size())
        return false;
    const auto& slide = m_slides.at(m_page);
    const auto& part = m_talk.parts[slide.part];
    if (m_hasNotes && !part.labFolder.empty() && (m_page == 0 || m_slides.at(m_page - 1).part != slide.part))
        m_notes = LessonNotes::load(readLesson(part.labFolder, part.timing));
    QTextDocument notes;
    QSizeF size = m_view->size();
    if (m_hasNotes) {
        const auto text = m_notes.notesOf(slide.frame.scene).join(QStringLiteral("\n\n"));
        layOutSlideNotes(notes, text.isEmpty() ? sanitizeText(slide.frame.scene.remark) : text);
        size.rheight() += std::max<qreal>(slideNotesHeightMin, notes.size().height());
    }
    beginPage(size);
    m_view->showFrame(slide.frame);
    m_view->setCornerText(QStringLiteral("%1 / %2").arg(++m_page).arg(m_slides.size()));
    m_view->render(&m_painter);
    m_painter.save();
    m_painter.translate(0, m_view->height());
    notes.drawContents(&m_painter);
    m_painter.restore();

    TextProbe probe(
        *m_view, [this](const QPainter&, const QPointF&, const QTextItem& item) { m_paintedText += item.text(); });
    m_view->render(&probe);
    m_paintedText += notes.toPlainText();
    return true;
}

QString SlideWriter::unprintable() const { return unprintableCodePoints(m_paintedText); }

QByteArray SlideWriter::finish()
{
    m_painter.end();
    return m_buffer.data();
}

} // namespace halab::app
