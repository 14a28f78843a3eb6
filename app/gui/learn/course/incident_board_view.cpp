#include "gui/learn/course/incident_board_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QAbstractButton>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

namespace halab::app {

namespace {

constexpr int boardMargin = 24, boardTileGap = 8, boardTilePadding = 12, boardParagraphGap = 6;

class IncidentTileButton : public QAbstractButton {
public:
    IncidentTileButton(const IncidentTile& tile, QWidget* parent)
        : QAbstractButton(parent)
        , m_title(sanitizeLine(tile.title))
        , m_story(sanitizeLine(tile.story))
        , m_results(sanitizeLine(tile.share))
        , m_isSolved(tile.isSolved())
    {
        for (const auto& result : tile.results)
            m_results += QStringLiteral("\n✓ ") + sanitizeLine(result);
        setAccessibleName(m_title);
        setAccessibleDescription(m_story + u'\n' + m_results);
        setFocusPolicy(Qt::StrongFocus);
        setCursor(Qt::PointingHandCursor);
        setAttribute(Qt::WA_Hover);
        connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
    }

    QSize sizeHint() const override
    {
        QSize out; // the tiles of a level have one size
        for (const auto* sibling : parentWidget()->children())
            if (const auto* tile = dynamic_cast<const IncidentTileButton*>(sibling))
                out = out.expandedTo(tile->contentSize());
        return out;
    }

    QSize contentSize() const
    {
        constexpr int widthEm = 22;
        const int width = widthEm * Theme::letter();
        int height = 2 * boardTilePadding - boardParagraphGap;
        for (const auto& paragraph : paragraphs())
            height +=
                wrappedTextHeight(paragraph.text, paragraph.font, width - 2 * boardTilePadding) + boardParagraphGap;
        return {width, height};
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const auto& theme = Theme::instance();
        const auto& colors = theme.colors();
        const QColor fill = underMouse() ? colors.accentSoft : m_isSolved ? theme.soft(colors.ok) : colors.panel;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(fill);
        painter.setPen(
            hasFocus() ? QPen(colors.text, 2) : QPen(m_isSolved ? Theme::mix(colors.ok, fill, 0.4) : colors.hairline));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 10, 10);
        QRect box = rect().adjusted(boardTilePadding, boardTilePadding, -boardTilePadding, 0);
        for (const auto& [text, font, color] : paragraphs()) {
            painter.setFont(font);
            painter.setPen(theme.readable(color, fill));
            drawWrappedText(painter, box, text);
            box.setTop(box.top() + wrappedTextHeight(text, font, box.width()) + boardParagraphGap);
        }
    }

private:
    struct Paragraph {
        QString text;
        QFont font;
        QColor color;
    };

    QList<Paragraph> paragraphs() const
    {
        const auto& colors = Theme::instance().colors();
        QList<Paragraph> out{{.text = m_title, .font = Theme::font(1.15, QFont::DemiBold), .color = colors.text},
            {.text = m_story, .font = Theme::font(0.95), .color = colors.text},
            {.text = m_results, .font = Theme::font(0.92), .color = m_isSolved ? colors.ok : colors.muted}};
        out.removeIf([](const Paragraph& paragraph) { return paragraph.text.isEmpty(); });
        return out;
    }

    QString m_title, m_story, m_results;
    bool m_isSolved;
};

} // namespace

IncidentBoardView::IncidentBoardView(QWidget* parent)
    : QFrame(parent)
    , m_heading(new QLabel(this))
    , m_scroll(makeVerticalScrollArea(this))
{
    setObjectName(QStringLiteral("incidentBoard"));
    m_heading->setFont(Theme::font(1.6, QFont::Bold));
    auto* header = new QWidget(this);
    m_headingRow = FlowLayout::createWithMargins(header, boardTileGap, {boardMargin, 14, boardMargin, 0});
    m_headingRow->addWidget(m_heading);
    m_scroll->setFrameShape(QFrame::NoFrame);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(header);
    column->addWidget(m_scroll, 1);
}

QPushButton* IncidentBoardView::addButton(const char* name, const QString& text)
{
    auto* button = new QPushButton(sanitizeLabel(text), this);
    button->setObjectName(QLatin1String(name));
    m_headingRow->addWidget(button);
    return button;
}

void IncidentBoardView::showBoard(const IncidentBoard& board)
{
    m_heading->setText(sanitizeLine(board.heading));
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(boardMargin, 0, boardMargin, boardMargin);
    const auto addLabel = [&](const QString& text, const char* role) {
        column->addWidget(makePlainLabel(text, role, content));
    };
    addLabel(
        tr("To solve a case, repair its cause and point to the evidence. Each variant of a case has another cause."),
        "muted");
    for (const auto& level : board.levels) {
        column->addSpacing(boardTileGap);
        addLabel(sanitizeLine(level.heading), "section");
        auto* tiles = new QWidget(content);
        auto* flow = new FlowLayout(tiles, boardTileGap, boardTileGap);
        for (const auto& tile : level.tiles) {
            auto* button = new IncidentTileButton(tile, tiles);
            button->setObjectName(QStringLiteral("incidentTile:%1").arg(tile.caseIndex + 1));
            connect(
                button, &QAbstractButton::clicked, this, [this, index = tile.caseIndex] { Q_EMIT tileChosen(index); });
            flow->addWidget(button);
        }
        column->addWidget(tiles);
    }
    column->addStretch(1);
    m_scroll->setWidget(content);
}

} // namespace halab::app
