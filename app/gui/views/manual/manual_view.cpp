#include "gui/views/manual/manual_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QDesktopServices>
#include <QFile>
#include <QFileInfo>
#include <QImage>
#include <QRegularExpression>
#include <QResizeEvent>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextTable>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr qint64 manualPageBytesMax = 1 << 20;

/// Returns the anchor that GitHub gives a heading, which the links of the manual use.
QString anchorOfHeading(const QString& heading)
{
    static const QRegularExpression punctuation(
        QStringLiteral("[^\\w -]"), QRegularExpression::UseUnicodePropertiesOption);
    return heading.toLower().remove(punctuation).replace(u' ', u'-');
}

/// Returns the document's runs of equally formatted text. Each cursor selects one, and stays valid when formats change.
QList<QTextCursor> selectFragments(QTextDocument& document)
{
    QList<QTextCursor> selections;
    for (auto block = document.begin(); block.isValid(); block = block.next()) {
        for (auto it = block.begin(); !it.atEnd(); ++it) {
            QTextCursor cursor(&document);
            cursor.setPosition(it.fragment().position());
            cursor.setPosition(it.fragment().position() + it.fragment().length(), QTextCursor::KeepAnchor);
            selections << cursor;
        }
    }
    return selections;
}

void styleManualText(QTextDocument& document)
{
    for (auto& cursor : selectFragments(document)) {
        QTextCharFormat format;
        if (cursor.charFormat().isAnchor())
            format.setForeground(Theme::instance().colors().accentText);
        if (cursor.charFormat().fontFixedPitch() || cursor.blockFormat().hasProperty(QTextFormat::BlockCodeLanguage)) {
            format.setFontFamilies(Theme::mono().families());
            format.setFontPointSize(Theme::mono().pointSizeF());
        }
        cursor.mergeCharFormat(format);
    }
}

void styleManualBlocks(QTextDocument& document)
{
    const auto& colors = Theme::instance().colors();
    const auto isCode = [](const QTextBlock& block) {
        return block.isValid() && block.blockFormat().hasProperty(QTextFormat::BlockCodeLanguage);
    };
    const qreal gap = Theme::letter() * 0.7;
    for (auto block = document.begin(); block.isValid(); block = block.next()) {
        QTextCursor cursor(block);
        auto format = block.blockFormat();
        if (format.headingLevel() > 0) {
            format.setTopMargin(2 * gap);
            format.setBottomMargin(gap);
        } else if (isCode(block)) { // each line of code is a block
            format.setBackground(Theme::mix(colors.text, colors.panel, 0.07));
            format.setNonBreakableLines(false);
            format.setTopMargin(isCode(block.previous()) ? 0 : gap);
            format.setBottomMargin(isCode(block.next()) ? 0 : gap);
        }
        cursor.setBlockFormat(format);
        if (format.headingLevel() > 0) {
            QTextCharFormat anchor;
            anchor.setAnchor(true);
            anchor.setAnchorNames({anchorOfHeading(block.text())});
            cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
            cursor.mergeCharFormat(anchor);
        }
    }
}

void styleManualTables(QTextDocument& document)
{
    for (auto* frame : document.rootFrame()->childFrames()) {
        if (auto* table = qobject_cast<QTextTable*>(frame)) {
            auto format = table->format();
            format.setBorderCollapse(true);
            format.setBorder(1);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorderBrush(Theme::instance().colors().hairline);
            format.setTopMargin(Theme::letter() * 0.5);
            format.setBottomMargin(Theme::letter() * 0.5);
            format.setCellSpacing(0);
            format.setCellPadding(Theme::letter() * 0.4);
            table->setFormat(format);
        }
    }
}

} // namespace

QString readManualPage(const QDir& folder, const QString& path)
{
    QFile file(folder.filePath(path));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.read(manualPageBytesMax)) : QString();
}

void setManualMarkdown(QTextDocument& document, QString markdown)
{
    static const QRegularExpression comment(QStringLiteral("^<!--.*-->$"), QRegularExpression::MultilineOption);
    document.setMarkdown(markdown.remove(comment),
        QTextDocument::MarkdownFeatures(QTextDocument::MarkdownDialectGitHub) | QTextDocument::MarkdownNoHTML);
}

ManualView::ManualView(const QString& folder, QWidget* parent)
    : QTextBrowser(parent)
    , m_folder(folder)
{
    setOpenLinks(false);
    setAccessibleName(tr("Manual"));
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // keeps the width constant while images are scaled to it
    connect(this, &QTextBrowser::anchorClicked, this, &ManualView::followLink);
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        const int position = verticalScrollBar()->value();
        loadPage(m_page);
        verticalScrollBar()->setValue(position);
    });
}

void ManualView::followLink(const QUrl& link)
{
    if (link.scheme() == u"https" || link.scheme() == u"http")
        QDesktopServices::openUrl(link);
    else if (const auto path = link.isRelative() && link.path().isEmpty() ? m_page : resolvePath(link); !path.isEmpty())
        visit(path, link.fragment());
}

void ManualView::goBack()
{
    if (m_history.isEmpty())
        return;
    const auto previous = m_history.takeLast();
    loadPage(previous.page);
    verticalScrollBar()->setValue(previous.scrollPosition);
    Q_EMIT pageChanged(!m_history.isEmpty());
}

bool ManualView::findNext(const QString& text)
{
    auto match = document()->find(text, textCursor());
    if (match.isNull())
        match = document()->find(text);
    if (!match.isNull())
        setTextCursor(match);
    return !match.isNull();
}

QVariant ManualView::loadResource(int type, const QUrl& name)
{
    const auto path = resolvePath(name);
    // Qt would look for the file itself if the result were invalid.
    return type == QTextDocument::ImageResource && !path.isEmpty() ? QImage(m_folder.filePath(path)) : QImage();
}

void ManualView::resizeEvent(QResizeEvent* event)
{
    QTextBrowser::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitImages();
}

QString ManualView::resolvePath(const QUrl& link) const
{
    if (!link.isRelative() || link.path().startsWith(u'/'))
        return {};
    const auto path = QDir::cleanPath(QFileInfo(m_page).path() + u'/' + link.path());
    return path.startsWith(u"..") ? QString() : path;
}

void ManualView::visit(const QString& page, const QString& heading)
{
    if (!m_page.isEmpty())
        m_history.append({m_page, verticalScrollBar()->value()});
    loadPage(page);
    scrollToAnchor(heading);
    Q_EMIT pageChanged(!m_history.isEmpty());
}

void ManualView::loadPage(const QString& page)
{
    m_page = page;
    auto& text = *document();
    text.clear(); // also drops the images, whose names are relative to the previous page
    QTextCursor edit(&text);
    edit.beginEditBlock(); // lays the page out once, at the end
    if (const auto content = readManualPage(m_folder, page); content.isEmpty()) {
        text.setPlainText(
            tr("The manual's page %1 cannot be read. Install HA Lab again to restore it.").arg(sanitizeLine(page)));
    } else if (page.endsWith(u".md")) {
        setManualMarkdown(text, content);
    } else { // a lab's file or the licence
        QTextCharFormat format;
        format.setFont(Theme::mono());
        QTextCursor(&text).insertText(content, format);
    }
    text.setDocumentMargin(Theme::letter() * 1.5);
    styleManualText(text);
    styleManualBlocks(text);
    fitImages();
    edit.endEditBlock();
    styleManualTables(text); // Qt lists the tables only after the edit has ended
    moveCursor(QTextCursor::Start);
}

void ManualView::fitImages()
{
    const int widthMax = std::max(1, viewport()->width() - 2 * int(document()->documentMargin()) - 2);
    for (auto& cursor : selectFragments(*document())) {
        auto format = cursor.charFormat().toImageFormat();
        if (!format.isValid())
            continue;
        const auto image = loadResource(QTextDocument::ImageResource, format.name()).value<QImage>();
        if (image.isNull())
            continue;
        // Qt would scale it while painting, without smoothing, which makes the text of a screenshot unreadable.
        const int width = std::min(image.width(), widthMax);
        document()->addResource(QTextDocument::ImageResource, format.name(),
            image.scaledToWidth(qRound(width * devicePixelRatioF()), Qt::SmoothTransformation));
        format.setWidth(width);
        format.setHeight(qreal(width) * image.height() / image.width());
        cursor.setCharFormat(format);
    }
}

} // namespace halab::app
