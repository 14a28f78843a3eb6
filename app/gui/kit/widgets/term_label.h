#pragma once

#include "gui/kit/widgets/wrap_label.h"

#include <QSet>

#include <string>
#include <string_view>

namespace halab::app {

/// A lab's text that explains its terms: point at one with a thin line below it, or click it. A screen reader gets
/// the explanations as the text's description.
class TermLabel : public WrapLabel {
    Q_OBJECT

public:
    explicit TermLabel(QWidget* parent = nullptr);
    /// `terms` are the ones to explain here (gui/kit/widgets/term_marks.h); `lineHeight` is in percent.
    void showText(std::string_view markdown, const QSet<int>& terms, int lineHeight = 100);

protected:
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void render();
    int codeLetters() const; ///< that fit into a line
    void explain(const QPoint& where);

    std::string m_markdown;
    QSet<int> m_terms;
    int m_lineHeight = 100;
    int m_codeLetters = 0; ///< for which the text was made
    QString m_pointedAt; ///< a link
};

} // namespace halab::app
