#pragma once

// A card that shows one lint finding: its severity, location, message and suggested fix, with buttons to apply the fix
// and to open the file.

#include "lint/finding.h"

#include <QFrame>

class QAbstractButton;
class QPushButton;

namespace halab::app {

class FindingCardHeader;
class WrapLabel;

class FindingCard : public QFrame {
    Q_OBJECT

public:
    enum class Style {
        Collapsible, ///< for lists: shows only the header until a click on the header or setExpanded() expands the card
        /// The style for a card shown next to the affected line of a file. The card is always expanded, and omits the
        /// finding's location.
        Inline,
    };

    explicit FindingCard(
        const lint::CheckFinding& finding, Style cardStyle = Style::Collapsible, QWidget* parent = nullptr);

    const lint::CheckFinding& finding() const { return m_finding; }
    /// Sets the position that screen readers announce, such as "1 of 4".
    void setListPosition(int number, int count);
    /// Sets the source lines that the finding refers to.
    void setExcerpt(const QString& lines);
    void setExpanded(bool expanded);
    bool isExpanded() const { return m_isExpanded; }
    /// Marks the finding as fixed, which shows a check mark and hides the repair button.
    void setRepaired(bool repaired);
    bool isRepaired() const { return m_isRepaired; }

    QAbstractButton* header() const;
    /// Returns the button that applies the finding's automatic repair, or nullptr if there is no such repair.
    QPushButton* repairButton() const { return m_repairButton; }
    /// Returns the "Show the file" button. It is hidden by default; an owner that can open the file shows it.
    QPushButton* showFileButton() const { return m_showFileButton; }

Q_SIGNALS:
    void expandedChanged(bool expanded);
    void repairRequested();
    void showFileRequested();
    void hovered(bool isHovered);

protected:
    void enterEvent(QEnterEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    /// Updates the header, accessible name and card style from the current state.
    void refresh();
    void applyTheme();

    lint::CheckFinding m_finding;
    Style m_style;
    bool m_isExpanded = false, m_isRepaired = false;
    QString m_listPositionText;
    FindingCardHeader* m_header = nullptr;
    QWidget* m_details = nullptr; ///< the part that is hidden while collapsed
    WrapLabel* m_excerpt = nullptr;
    WrapLabel* m_fixLabel = nullptr;
    QPushButton* m_repairButton = nullptr;
    QPushButton* m_showFileButton = nullptr;
};

/// Returns the translation of "error", "warning" or "hint".
QString severityText(lint::Severity severity);
/// Returns the name of the theme's semantic colour for a severity.
QString severityColorName(lint::Severity severity);
/// Formats a location, for example "conf/prometheus.yml, line 9".
QString locationText(const SourceLocation& location);

} // namespace halab::app
