#include "gui/inspector/configuration/line_note.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int notePaddingX = 10, notePaddingY = 5, noteSpacing = 8, noteIconSize = 14;
/// Minimum width of an editor note (LineNote), in characters, for showing its button beside its text. In a narrower
/// note, the button goes below the text.
constexpr int wideNoteCharsMin = 30;

} // namespace

LineNote::LineNote(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("lineNote"));
    setCursor(Qt::ArrowCursor);
    m_layout = new QBoxLayout(QBoxLayout::LeftToRight, this);
    m_layout->setContentsMargins(notePaddingX, notePaddingY, notePaddingX, notePaddingY);
    m_layout->setSpacing(noteSpacing);
    auto* messageRow = new QHBoxLayout;
    messageRow->setSpacing(noteSpacing);
    m_icon = new QLabel(this);
    m_icon->setFixedSize(noteIconSize, noteIconSize + 2);
    messageRow->addWidget(m_icon, 0, Qt::AlignVCenter);
    m_text = makeSelectableLabel({}, this);
    m_text->setObjectName(QStringLiteral("lineNoteText"));
    messageRow->addWidget(m_text, 1);
    m_layout->addLayout(messageRow, 1);
    m_fixButton = new QPushButton(this);
    m_fixButton->setObjectName(QStringLiteral("lineNoteFix"));
    m_layout->addWidget(m_fixButton, 0, Qt::AlignLeft | Qt::AlignVCenter);
    connect(m_fixButton, &QPushButton::clicked, this, &LineNote::fixRequested);
}

void LineNote::showFinding(const EditorFinding& finding)
{
    const auto& theme = Theme::instance();
    const auto& severityColor = finding.isError ? theme.colors().alert
        : finding.isHint                        ? theme.colors().gossip
                                                : theme.colors().pending;
    const auto color = theme.readable(severityColor, theme.soft(severityColor));
    setLook(this, "card",
        finding.isError      ? QStringLiteral("alert")
            : finding.isHint ? QStringLiteral("soft")
                             : QStringLiteral("warning"));
    const auto symbol = finding.isError ? Symbol::Cross : finding.isHint ? Symbol::Circle : Symbol::Warning;
    m_icon->setPixmap(symbolIcon(symbol, color).pixmap(noteIconSize, noteIconSize));
    auto palette = m_text->palette();
    palette.setColor(QPalette::WindowText, finding.isError ? color : theme.colors().text);
    m_text->setPalette(palette);
    const bool canRepair = !finding.replacement.isEmpty() || finding.repair;
    // Omit the advice if a button applies it.
    const auto message = canRepair || finding.help.isEmpty() ? finding.text : finding.text + u'\n' + finding.help;
    m_text->setText(addCodeBreakHints(sanitizeText(message)));
    m_text->setToolTip(sanitizeText(finding.help));
    m_text->setAccessibleName((finding.isError ? tr("Error: %1")
            : finding.isHint                   ? tr("Hint: %1")
                                               : tr("Warning: %1"))
                                  .arg(message));
    m_hasFix = canRepair;
    m_fixButton->setVisible(m_hasFix);
    m_fixButton->setText(finding.repair ? tr("Fix it") : sanitizeLabel(finding.replacement));
    const auto replacement = finding.repair ? sanitizeText(finding.repair->after).trimmed() : finding.replacement;
    m_fixButton->setAccessibleName(replacement.isEmpty() ? tr("Remove it") : tr("Write %1").arg(replacement));
    m_fixButton->setToolTip(m_fixButton->accessibleName());
}

int LineNote::layoutForWidth(int width)
{
    const bool isWide = width >= wideNoteCharsMin * Theme::letter();
    m_layout->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    const auto buttonSize = m_fixButton->sizeHint();
    int textWidth = width - 2 * notePaddingX - noteIconSize - noteSpacing;
    if (m_hasFix && isWide)
        textWidth -= buttonSize.width() + noteSpacing;
    int height = std::max(m_text->heightForWidth(std::max(textWidth, 40)), noteIconSize + 2);
    if (m_hasFix)
        height = isWide ? std::max(height, buttonSize.height()) : height + noteSpacing + buttonSize.height();
    return height + 2 * notePaddingY;
}

} // namespace halab::app
