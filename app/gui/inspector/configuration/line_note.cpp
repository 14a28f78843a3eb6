#include "gui/inspector/configuration/line_note.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int besideText = 10, aboveText = 5, noteGap = 8, iconSize = 14;
/// In a note narrower than this many characters, the button goes below the text.
constexpr int noteWideLetters = 30;

} // namespace

LineNote::LineNote(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("lineNote"));
    setCursor(Qt::ArrowCursor);
    m_row = new QBoxLayout(QBoxLayout::LeftToRight, this);
    m_row->setContentsMargins(besideText, aboveText, besideText, aboveText);
    m_row->setSpacing(noteGap);
    auto* said = new QHBoxLayout;
    said->setSpacing(noteGap);
    m_icon = new QLabel(this);
    m_icon->setFixedSize(iconSize, iconSize + 2);
    said->addWidget(m_icon, 0, Qt::AlignVCenter);
    m_text = new WrapLabel(this);
    m_text->setObjectName(QStringLiteral("lineNoteText"));
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    said->addWidget(m_text, 1);
    m_row->addLayout(said, 1);
    m_fix = new QPushButton(this);
    m_fix->setObjectName(QStringLiteral("lineNoteFix"));
    m_row->addWidget(m_fix, 0, Qt::AlignLeft | Qt::AlignVCenter);
    connect(m_fix, &QPushButton::clicked, this, &LineNote::fixWanted);
}

void LineNote::show(const Finding& finding)
{
    const auto& theme = Theme::instance();
    const auto& meaning = finding.isError ? theme.colors().alert
        : finding.isHint                  ? theme.colors().gossip
                                          : theme.colors().pending;
    const auto color = theme.readable(meaning, theme.soft(meaning));
    setLook(this, "card",
        finding.isError      ? QStringLiteral("alert")
            : finding.isHint ? QStringLiteral("soft")
                             : QStringLiteral("warning"));
    const auto symbol = finding.isError ? Symbol::Cross : finding.isHint ? Symbol::Circle : Symbol::Warning;
    m_icon->setPixmap(symbolIcon(symbol, color).pixmap(iconSize, iconSize));
    auto palette = m_text->palette();
    palette.setColor(QPalette::WindowText, finding.isError ? color : theme.colors().text);
    m_text->setPalette(palette);
    const bool canRepair = !finding.fix.isEmpty() || finding.repair;
    // Omit the advice if a button applies it.
    const auto said = canRepair || finding.help.isEmpty() ? finding.text : finding.text + u'\n' + finding.help;
    m_text->setText(withWholeNames(shownText(said)));
    m_text->setToolTip(shownText(finding.help));
    m_text->setAccessibleName((finding.isError ? tr("Error: %1")
            : finding.isHint                   ? tr("Hint: %1")
                                               : tr("Warning: %1"))
                                  .arg(said));
    m_hasFix = canRepair;
    m_fix->setVisible(m_hasFix);
    m_fix->setText(finding.repair ? tr("Fix it") : shownName(finding.fix));
    const auto written = finding.repair ? shownText(finding.repair->after).trimmed() : finding.fix;
    m_fix->setAccessibleName(written.isEmpty() ? tr("Remove it") : tr("Write %1").arg(written));
    m_fix->setToolTip(m_fix->accessibleName());
}

int LineNote::arrange(int width)
{
    const bool isBeside = width >= noteWideLetters * Theme::letter();
    m_row->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    const auto button = m_fix->sizeHint();
    int text = width - 2 * besideText - iconSize - noteGap;
    if (m_hasFix && isBeside)
        text -= button.width() + noteGap;
    int height = std::max(m_text->heightForWidth(std::max(text, 40)), iconSize + 2);
    if (m_hasFix)
        height = isBeside ? std::max(height, button.height()) : height + noteGap + button.height();
    return height + 2 * aboveText;
}

} // namespace halab::app
