#pragma once

// Classes of characters that both formats share. In a header, because a parser asks for every byte.

#include "base/ascii.h"

#include <array>
#include <cstddef>

namespace halab::exposition {

namespace characters {

    inline constexpr unsigned char labelStart = 1, labelPart = 2, metricStart = 4, metricPart = 8;

    constexpr std::array<unsigned char, 256> makeClasses()
    {
        std::array<unsigned char, 256> classes{};
        for (std::size_t c = 'a'; c <= 'z'; ++c)
            classes[c] = classes[c - 'a' + 'A'] = labelStart | labelPart | metricStart | metricPart;
        for (std::size_t c = '0'; c <= '9'; ++c)
            classes[c] = labelPart | metricPart;
        classes['_'] = labelStart | labelPart | metricStart | metricPart;
        classes[':'] = metricStart | metricPart;
        return classes;
    }

    inline constexpr auto classes = makeClasses();

    inline bool is(char c, unsigned char wanted) { return (classes[static_cast<unsigned char>(c)] & wanted) != 0; }

} // namespace characters

inline bool isMetricStart(char c) { return characters::is(c, characters::metricStart); }
inline bool isMetricPart(char c) { return characters::is(c, characters::metricPart); }
inline bool isLabelStart(char c) { return characters::is(c, characters::labelStart); }
inline bool isLabelPart(char c) { return characters::is(c, characters::labelPart); }
inline bool isBlank(char c) { return c == ' ' || c == '\t'; }

} // namespace halab::exposition
