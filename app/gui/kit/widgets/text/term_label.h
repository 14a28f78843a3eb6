#pragma once

#include "gui/kit/widgets/wrap_label.h"

#include <QSet>
#include <QStringList>

#include <string>
#include <string_view>

namespace halab::app {

/// A label for lab text that underlines glossary terms and shows their definitions on hover or click. Screen readers
/// get the definitions as the accessible description.
class TermLabel : public WrapLabel {
    Q_OBJECT

public:
    explicit TermLabel(QWidget* parent = nullptr);
    /// Renders `markdown` and links the given glossary `terms` (indexes into Glossary::terms()). `lineHeight` is in
    /// percent.
    void showText(std::string_view markdown, const QSet<int>& terms, int lineHeight = 100);
    /// Makes each of `names` a link where the text has it in bold. With `isMarked`, it also looks like one.
    void setLinkedNames(const QStringList& names, bool isMarked);

Q_SIGNALS:
    void nameActivated(const QString& name);

protected:
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void render();
    QString withNameLinks(QString html) const;
    int codeCharsPerLine() const;
    void showTermToolTip(const QPoint& globalPos);

    std::string m_markdown;
    QSet<int> m_terms;
    QStringList m_linkedNames;
    bool m_areNamesMarked = false;
    int m_lineHeight = 100;
    int m_codeCharsPerLine = 0; ///< How many characters of code fitted on one line at the last render().
    QString m_hoveredLink; ///< The glossary link under the pointer, as "term:INDEX". Empty if no link is hovered.
};

} // namespace halab::app
