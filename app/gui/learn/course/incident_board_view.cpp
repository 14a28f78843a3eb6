#include "gui/learn/course/incident_board_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QAbstractButton>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int boardMargin = 24, boardTileGap = 8, boardTilePadding = 8;

class IncidentTileButton : public QAbstractButton {
public:
    IncidentTileButton(const IncidentTile& tile, bool isMarked, QWidget* parent)
        : QAbstractButton(parent)
        , m_title(sanitizeLine(tile.title))
        , m_result(tile.isSolved() ? QStringLiteral("✓ ") + sanitizeLine(tile.result) : QStringLiteral("?"))
        , m_isSolved(tile.isSolved())
        , m_isMarked(isMarked)
    {
        setAccessibleName(m_title + u' ' + m_result);
        setFocusPolicy(Qt::StrongFocus);
        setCursor(Qt::PointingHandCursor);
        setAttribute(Qt::WA_Hover);
        connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
    }

    QSize sizeHint() const override
    {
        const int width = 10 * Theme::letter(), textWidth = width - 2 * boardTilePadding;
        const int height = wrappedTextHeight(m_title, titleFont(), textWidth) +
            wrappedTextHeight(m_result, resultFont(), textWidth) + 2 * boardTilePadding;
        return {width, std::max(height, int(4.4 * Theme::letter()))};
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const auto& theme = Theme::instance();
        const auto& colors = theme.colors();
        const QColor fill = m_isSolved ? theme.soft(colors.ok) : underMouse() ? colors.accentSoft : colors.panel;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(fill);
        painter.setPen(hasFocus() ? QPen(colors.text, 2)
                : m_isMarked      ? QPen(colors.accent, 2)
                                  : QPen(m_isSolved ? Theme::mix(colors.ok, fill, 0.4) : colors.hairline));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 10, 10);
        QRect box = rect().adjusted(boardTilePadding, boardTilePadding, -boardTilePadding, 0);
        painter.setFont(titleFont());
        painter.setPen(theme.readable(m_isSolved ? colors.text : colors.muted, fill));
        drawWrappedText(painter, box, m_title);
        box.setTop(box.top() + wrappedTextHeight(m_title, titleFont(), box.width()));
        painter.setFont(resultFont());
        painter.setPen(theme.readable(m_isSolved ? colors.ok : colors.text, fill));
        drawWrappedText(painter, box, m_result);
    }

private:
    QFont titleFont() const { return Theme::font(0.92, m_isSolved ? QFont::DemiBold : QFont::Normal); }
    QFont resultFont() const { return m_isSolved ? Theme::font(0.92) : Theme::font(1.3, QFont::Bold); }

    QString m_title, m_result;
    bool m_isSolved, m_isMarked;
};

} // namespace

IncidentBoardView::IncidentBoardView(QWidget* parent)
    : QFrame(parent)
    , m_heading(new QLabel(this))
    , m_scroll(new QScrollArea(this))
{
    setObjectName(QStringLiteral("incidentBoard"));
    m_heading->setFont(Theme::font(1.6, QFont::Bold));
    auto* header = new QWidget(this);
    m_headingRow = FlowLayout::createWithMargins(header, boardTileGap, {boardMargin, 14, boardMargin, 0});
    m_headingRow->addWidget(m_heading);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus); // focusing a tile scrolls it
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

void IncidentBoardView::showBoard(const IncidentBoard& board, const std::string& markedCause)
{
    m_heading->setText(sanitizeLine(board.heading));
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(boardMargin, 0, boardMargin, boardMargin);
    const auto addLabel = [&](const QString& text, const char* role) {
        auto* label = new WrapLabel(content);
        label->setProperty("role", role);
        label->setText(text);
        column->addWidget(label);
    };
    addLabel(tr("An open tile shows only the complaint. To solve it, repair its cause and name it."), "muted");
    int number = 0;
    for (const auto& level : board.levels) {
        column->addSpacing(boardTileGap);
        addLabel(sanitizeLine(level.heading), "section");
        auto* tiles = new QWidget(content);
        auto* flow = new FlowLayout(tiles, boardTileGap, boardTileGap);
        for (const auto& tile : level.tiles) {
            auto* button = new IncidentTileButton(tile, tile.causeId == markedCause, tiles);
            button->setObjectName(QStringLiteral("incidentTile:%1").arg(++number));
            connect(button, &QAbstractButton::clicked, this, [this, id = tile.causeId] { Q_EMIT tileChosen(id); });
            flow->addWidget(button);
        }
        column->addWidget(tiles);
    }
    column->addStretch(1);
    m_scroll->setWidget(content);
}

} // namespace halab::app
